- hosts: kafka
  tasks:
    - template: {src: compose.yml.j2, dest: /opt/kafka/compose.yml}
