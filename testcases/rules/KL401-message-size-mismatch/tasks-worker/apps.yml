- hosts: apps
  tasks:
    - template: {src: worker.j2, dest: /etc/kafka/connect-standalone.properties}
