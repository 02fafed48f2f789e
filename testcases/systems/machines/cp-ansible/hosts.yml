all:
  vars:
    confluent_package_version: 8.0.0
    kafka_broker_custom_properties:
      min.insync.replicas: 2
      default.replication.factor: 3
kafka_controller:
  hosts:
    fir1.example.net:
    fir2.example.net:
    fir3.example.net:
kafka_broker:
  hosts:
    fir[1:3].example.net:
