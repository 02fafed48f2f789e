- hosts: kafka
  tasks:
    - template: {src: env.j2, dest: /srv/kafka/.env}
    - template: {src: compose.yml, dest: /srv/kafka/}
