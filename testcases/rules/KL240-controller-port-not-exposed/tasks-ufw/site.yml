- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - ufw: {rule: allow, name: OpenSSH}
    - ufw: {rule: allow, port: "{{ item.port }}", proto: "{{ item.proto | default(omit) }}"}
      loop: [{port: 9092}, {port: 9093, proto: udp}]
    - ufw: {state: enabled}
