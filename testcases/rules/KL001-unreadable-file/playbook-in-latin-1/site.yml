# für alle Knoten
- name: Streams
  hosts: kafka
  roles:
    - kafka
