all:
  vars:
    confluent_package_version: 7.6.0
kafka_controller:
  hosts:
    oak:
kafka_broker:
  hosts:
    oak:
