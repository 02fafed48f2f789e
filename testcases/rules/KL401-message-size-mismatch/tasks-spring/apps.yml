- hosts: apps
  tasks:
    - template: {src: application.yml.j2, dest: /srv/shop/application.yml}
