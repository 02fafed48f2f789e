- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - firewalld: {port: 9092/tcp, state: enabled}
    - service: {name: firewalld, state: stopped}
