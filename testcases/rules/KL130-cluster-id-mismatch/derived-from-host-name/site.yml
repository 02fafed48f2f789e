- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - shell: kafka-storage.sh format -g -t {{ (inventory_hostname | to_uuid | b64encode)[:22] }} -c /etc/kafka/server.properties
