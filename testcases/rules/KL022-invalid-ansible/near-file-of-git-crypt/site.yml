- name: Streams
  hosts: kafka
  roles:
    - kafka
