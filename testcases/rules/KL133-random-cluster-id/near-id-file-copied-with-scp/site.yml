- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - shell: kafka-storage.sh random-uuid > /etc/kafka/cluster-id
    - command: scp kafka1:/etc/kafka/cluster-id /etc/kafka/cluster-id
      when: inventory_hostname != "kafka1"
    - command: cat /etc/kafka/cluster-id
      register: cluster_id
    - command: kafka-storage.sh format -g -t {{ cluster_id.stdout }} -c /etc/kafka/server.properties
