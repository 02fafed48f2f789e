- name: Format the storage
  ansible.builtin.command: "{{ kafka_home }}/bin/kafka-storage.sh format -t {{ cluster_id }} -c {{ config }}"
