filebeat.inputs:
  - type: filestream
    id: logs
    paths: [/var/log/*.log]
output.kafka:
  hosts: ["kafka:9092"]
  topic: logs
  version: "3.9.1"
