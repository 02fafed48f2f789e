- hosts: kafka
  tasks:
    - ufw: {rule: allow, port: "9093,9094", proto: tcp}
