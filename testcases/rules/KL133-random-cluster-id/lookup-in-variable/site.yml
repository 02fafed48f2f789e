- hosts: kafka
  vars:
    cluster: "{{ lookup('pipe', 'kafka-storage.sh random-uuid') }}"
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - shell: kafka-storage.sh format -g -t {{ cluster }} -c /etc/kafka/server.properties
