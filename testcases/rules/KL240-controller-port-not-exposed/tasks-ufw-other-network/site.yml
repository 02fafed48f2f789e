- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - ufw: {rule: allow, port: "9092"}
    - ufw: rule=allow port=9093 src=10.3.0.0/24
    - ufw: {state: enabled}
