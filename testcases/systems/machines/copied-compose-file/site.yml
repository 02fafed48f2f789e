- hosts: kafka
  tasks:
    - copy: {src: compose.yml, dest: /srv/kafka/compose.yml}
    - template: {src: env.j2, dest: /srv/kafka/.env}
