- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - shell: bin/kafka-storage.sh format -g -t {{ cluster_id }} -c /etc/kafka/server.properties
