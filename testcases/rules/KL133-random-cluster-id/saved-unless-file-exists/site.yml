- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - stat: {path: /etc/kafka/cluster-id}
      register: id_file
    - command: kafka-storage.sh random-uuid
      register: drawn
    - copy: {content: "{{ drawn.stdout }}", dest: /etc/kafka/cluster-id}
      when: not id_file.stat.exists
    - command: cat /etc/kafka/cluster-id
      register: cluster_id
    - command: kafka-storage.sh format -g -t {{ cluster_id.stdout }} -c /etc/kafka/server.properties
