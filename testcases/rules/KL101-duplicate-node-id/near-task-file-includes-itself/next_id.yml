- set_fact:
    id: "{{ id | int + 1 }}"
- include_tasks: next_id.yml
  when: groups.kafka[id | int - 1] != inventory_hostname
