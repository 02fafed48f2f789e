- hosts: kafka
  tasks:
    - file: {path: /var/lib/kafka/*, state: absent}
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - service: {name: kafka, state: restarted}
