all:
  vars:
    confluent_package_version: 8.0.1
kafka_controller:
  hosts:
    oak: {node_id: 9991}
kafka_broker:
  hosts:
    oak:
