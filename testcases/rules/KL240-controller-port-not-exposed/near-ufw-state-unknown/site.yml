- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - ufw: {rule: allow, port: "9092"}
    - ufw:
        state: "{{ lookup('env', 'UFW_STATE') }}"
