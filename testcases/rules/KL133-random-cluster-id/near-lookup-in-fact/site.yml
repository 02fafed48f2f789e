- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - set_fact:
        cluster: "{{ lookup('pipe', 'kafka-storage.sh random-uuid') }}"
      run_once: true
    - shell: kafka-storage.sh format -g -t {{ cluster }} -c /etc/kafka/server.properties
