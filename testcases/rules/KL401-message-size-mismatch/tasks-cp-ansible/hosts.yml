all:
  vars: {sasl_protocol: plain, ssl_enabled: true}
kafka_controller:
  hosts:
    ash[1:3].example.net:
kafka_broker:
  hosts:
    elm[1:3].example.net:
kafka_connect:
  hosts:
    fir[1:2].example.net:
  vars:
    kafka_connect_custom_properties: {producer.max.request.size: 5000000}
kafka_connect_replicator:
  hosts:
    oak1.example.net:
  vars:
    kafka_connect_replicator_producer_bootstrap_servers: elm1.example.net:9092,elm2.example.net:9092
    kafka_connect_replicator_producer_custom_properties: {max.request.size: 6000000}
