- hosts: kafka
  vars:
    heap: 4GB
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - template: {src: unit.j2, dest: /etc/systemd/system/kafka.service}
