- hosts: trees
  tasks:
    - template: src=server.properties.j2 dest=/opt/kafka/config/server.properties
