- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - shell: |
        ufw deny 9093/tcp
        ufw allow 9092:9094/tcp
        ufw --force enable
