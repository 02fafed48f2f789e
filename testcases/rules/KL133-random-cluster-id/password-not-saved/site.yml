- hosts: kafka
  vars:
    cluster_id: "{{ lookup('password', '/dev/null', length=21, chars=['ascii_letters']) }}A"
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - shell: kafka-storage.sh format -g -t {{ cluster_id }} -c /etc/kafka/server.properties
