- hosts: mirrors
  tasks:
    - template: {src: producer.properties.j2, dest: /opt/kafka_2.13-3.9.1/config/producer.properties}
- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
