- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - ufw: {rule: allow, port: "9092"}
    - command: ufw allow from 10.2.0.0/24
    - ufw: {rule: deny, port: "9093"}
    - ufw: {state: enabled}
