- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - template: {src: kafka.service.j2, dest: /etc/systemd/system/kafka.service}
    - file: {src: /etc/kafka, dest: /opt/kafka/config, state: link}
