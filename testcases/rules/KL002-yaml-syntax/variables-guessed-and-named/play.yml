- hosts: kafka
  vars_files: ["{{ tier }}.yml", live.yml]
  tasks:
    - template:
        src: server.properties.j2
        dest: /etc/kafka/server.properties
