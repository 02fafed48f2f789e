- hosts: kafka
  vars_files: ["tiers/{{ tier }}.yml", "{{ more }}"]
  tasks:
    - template:
        src: server.properties.j2
        dest: /etc/kafka/server.properties
