- hosts: kafka
  tasks:
    - include_tasks: "{{ tier }}.yml"
    - template:
        src: server.properties.j2
        dest: /etc/kafka/server.properties
