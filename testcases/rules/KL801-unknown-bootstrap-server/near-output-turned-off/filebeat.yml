filebeat.inputs:
  - type: filestream
    id: a
    paths: [/var/log/*.log]
output.console:
  pretty: true
output.kafka:
  enabled: false
  hosts: ["localhost:9092"]
  topic: l
