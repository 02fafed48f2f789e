- hosts: apps
  tasks:
    - template: {src: producer.properties.j2, dest: /etc/shop/producer.properties}
