- hosts: kafka
  vars:
    - file: other.properties
    - file: server.properties
  tasks:
    - template: {src: "{{ file }}.j2", dest: "/etc/kafka/{{ file }}"}
