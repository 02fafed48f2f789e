- hosts: kafka
  tasks:
    - template: src=node.properties.j2 dest=/etc/kafka/{{ item }}.properties
      loop: [controller, broker]
