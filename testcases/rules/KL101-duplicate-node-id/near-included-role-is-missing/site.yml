- hosts: kafka
  tasks:
    - include_role: {name: acme.kafka_ids}
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
