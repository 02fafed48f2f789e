- hosts: kafka_broker
  tasks:
    - command: kafka-metadata-quorum --bootstrap-server oak:9093 describe --status
