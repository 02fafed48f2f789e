- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - shell: kafka-storage.sh format -g -t {{ groups.kafka[0] | to_uuid }} -c /etc/kafka/server.properties
