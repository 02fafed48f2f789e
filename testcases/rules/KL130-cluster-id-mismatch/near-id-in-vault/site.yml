- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - shell: kafka-storage.sh format -g -t {{ cluster }} -c /etc/kafka/server.properties
