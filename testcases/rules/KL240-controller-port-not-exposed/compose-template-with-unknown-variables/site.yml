- hosts: kafka
  tasks:
    - template: {src: compose.yml.j2, dest: /srv/kafka/compose.yml}
