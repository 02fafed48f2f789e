- hosts: kafka
  vars:
    cluster_id: "{{ ansible_hostname[:5] }}ProductionEuWestA"
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - shell: kafka-storage.sh format -g -t {{ cluster_id }} -c /etc/kafka/server.properties
