- hosts: kafka
  become: true
  tasks:
    - copy: {src: server.properties, dest: /etc/kafka/server.properties}
    - replace: {path: /etc/kafka/server.properties, regexp: "MY_ID", replace: "{{ node_id }}"}
    - command: /opt/kafka/bin/kafka-storage.sh random-uuid
      register: cid
      run_once: true
    - command: /opt/kafka/bin/kafka-storage.sh format -t {{ cid.stdout }} -c /etc/kafka/server.properties
      args: {creates: /var/lib/kafka/data/meta.properties}
    - systemd: {name: kafka, state: started}
