- hosts: kafka
  tasks:
    - include_tasks: next_id.yml
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
