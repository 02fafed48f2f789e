all:
  vars:
    confluent_package_version: 8.1.0
kafka_controller:
  hosts:
    c1:
    c2:
    c9:
kafka_broker:
  hosts:
    b[1:3]:
