- hosts: kafka
  become: true
  tasks:
    - ansible.builtin.unarchive: {src: "https://archive.apache.org/dist/kafka/3.8.1/kafka_2.13-3.8.1.tgz", dest: /opt/kafka, remote_src: true, extra_opts: [--strip-components=1]}
    - template: {src: server.properties.j2, dest: /opt/kafka/config/kraft/server.properties}
    - ansible.builtin.command: /opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c /opt/kafka/config/kraft/server.properties
    - ansible.builtin.command: /opt/kafka/bin/kafka-server-start.sh -daemon /opt/kafka/config/kraft/server.properties
