- hosts: localhost
  tasks:
    - ansible.builtin.command:
        cmd: kafka-topics.sh --bootstrap-server bus:9092 --create --topic orders --config {{ retention }}
