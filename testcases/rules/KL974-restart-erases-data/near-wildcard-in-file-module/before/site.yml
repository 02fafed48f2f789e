- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - service: {name: kafka, state: restarted}
