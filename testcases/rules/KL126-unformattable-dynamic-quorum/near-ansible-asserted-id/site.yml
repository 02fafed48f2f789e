- hosts: kafka
  tasks:
    - assert: {that: cluster | length == 22}
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - command: kafka-storage.sh format -t {{ cluster }} -c /etc/kafka/server.properties --ignore-formatted
