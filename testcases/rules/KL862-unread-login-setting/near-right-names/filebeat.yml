filebeat.inputs:
  - type: redis
    hosts: ["10.20.0.4:6379"]
    password: other
output.kafka:
  hosts: ["10.20.0.4:9092"]
  topic: logs
  username: shipper
  password: sea-salt
  client_id: shipper
