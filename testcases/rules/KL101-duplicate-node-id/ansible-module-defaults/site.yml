- hosts: kafka
  module_defaults:
    ansible.builtin.template:
      owner: kafka
      mode: "0640"
  tasks:
    - name: Configure Kafka
      ansible.builtin.template:
        src: server.properties.j2
        dest: /etc/kafka/server.properties
