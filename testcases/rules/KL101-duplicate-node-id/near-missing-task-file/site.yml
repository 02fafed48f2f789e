- hosts: kafka
  tasks:
    - include_tasks: ../common/kafka_ids.yml
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
