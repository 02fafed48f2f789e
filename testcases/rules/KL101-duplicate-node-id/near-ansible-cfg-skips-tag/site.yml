- hosts: kafka
  tasks:
    - name: Use the id of a single node
      ansible.builtin.set_fact:
        id: 1
      tags: [single_node]
    - name: Configure Kafka
      ansible.builtin.template:
        src: server.properties.j2
        dest: /etc/kafka/server.properties
