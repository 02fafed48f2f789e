- hosts: kafka
  tasks:
    - name: Number the hosts
      ansible.builtin.set_fact:
        id: "{{ groups.kafka.index(inventory_hostname) + 1 }}"
      tags: [renumber]
    - name: Configure Kafka
      ansible.builtin.template:
        src: server.properties.j2
        dest: /etc/kafka/server.properties
      tags: [config]
