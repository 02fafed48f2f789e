- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - command: /opt/kafka/bin/kafka-storage.sh random-uuid
      register: drawn
    - set_fact: {cluster_id: "{{ hostvars[groups.kafka[0]].drawn.stdout | trim }}"}
    - command: /opt/kafka/bin/kafka-storage.sh format -t {{ cluster_id }} -c /etc/kafka/server.properties -g
