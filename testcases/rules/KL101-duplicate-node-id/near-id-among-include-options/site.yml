- hosts: kafka
  tasks:
    - include: configure.yml id={{ number }}
