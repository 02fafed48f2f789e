- hosts: kafka
  serial: 100%
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - command: kafka-storage.sh random-uuid
      register: drawn
      run_once: true
    - shell: kafka-storage.sh format -g -t {{ drawn.stdout }} -c /etc/kafka/server.properties
