- hosts: apps
  tasks:
    - template: {src: compose.yml.j2, dest: /srv/shop/compose.yml}
