- hosts: queue
  tasks:
    - template: {src: compose.yml.j2, dest: /opt/queue/compose.yml}
