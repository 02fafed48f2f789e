kafka_controller:
  hosts:
    ash[1:3].example.net:
kafka_broker:
  hosts:
    elm[1:3].example.net:
kafka_connect_replicator:
  hosts:
    oak1.example.net:
  vars:
    kafka_connect_replicator_producer_bootstrap_servers: far1.example.net:9092,far2.example.net:9092
    kafka_connect_replicator_producer_custom_properties: {max.request.size: 6000000}
