- hosts: kafka
  tasks:
    - name: Configure Kafka
      ansible.builtin.template:
        src: server.properties.j2
        dest: /etc/kafka/server.properties
    - name: Draw an id
      ansible.builtin.command: /opt/kafka/bin/kafka-storage.sh random-uuid
      register: drawn
    - name: Format the disk
      ansible.builtin.shell: |
        ID={{ drawn.stdout }}
        CLUSTER_ID=$ID
        /opt/kafka/bin/kafka-storage.sh format -t "$CLUSTER_ID" -c /etc/kafka/server.properties
