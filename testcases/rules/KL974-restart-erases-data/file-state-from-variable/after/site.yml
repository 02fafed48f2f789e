- hosts: kafka
  vars:
    data_state: absent
  tasks:
    - file: {path: /var/lib/kafka, state: "{{ data_state }}"}
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - service: {name: kafka, state: restarted}
