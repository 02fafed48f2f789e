all:
  vars:
    confluent_package_version: 8.0.0
    kafka_broker_custom_properties:
      min.insync.replicas: 2
      default.replication.factor: 3
kafka_controller:
  hosts:
    fir1.example.net: {node_id: 11}
    fir2.example.net: {node_id: 12}
    fir3.example.net: {node_id: 13}
kafka_broker:
  hosts:
    elm[1:3].example.net:
