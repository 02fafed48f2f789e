- hosts: kafka
  serial: 1
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - delegate_to: localhost
      run_once: true
      block:
        - shell: kafka-storage.sh random-uuid > /srv/cluster-id
          args: {creates: /srv/cluster-id}
        - slurp: {src: /srv/cluster-id}
          register: saved
    - shell: kafka-storage.sh format -g -t {{ saved.content | b64decode | trim }} -c /etc/kafka/server.properties
