- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - stat: {path: /var/lib/kafka/meta.properties}
      register: meta
    - set_fact: {wanted: "{{ cluster }}"}
      when: not meta.stat.exists
    - shell: kafka-storage.sh format -g -t {{ wanted }} -c /etc/kafka/server.properties
      when: not meta.stat.exists
