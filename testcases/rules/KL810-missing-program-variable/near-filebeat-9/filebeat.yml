filebeat.inputs:
  - type: filestream
    id: a
    paths: [/var/log/*.log]
output.kafka:
  hosts: ["kafka:9092"]
  topic: l
  version: "3.6.0"
