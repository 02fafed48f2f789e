- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - shell: kafka-storage.sh random-uuid > /etc/kafka/id
    - shell: kafka-storage.sh format -g -t $(cat /etc/kafka/id) -c /etc/kafka/server.properties
