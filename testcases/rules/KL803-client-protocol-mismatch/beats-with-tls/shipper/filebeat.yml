filebeat.inputs:
  - type: kafka
    hosts: ["10.20.0.4:9092"]
    topics: ["logs"]
    group_id: shipper
    username: shipper
    password: sea-salt
    ssl.enabled: true
output.console: {}
