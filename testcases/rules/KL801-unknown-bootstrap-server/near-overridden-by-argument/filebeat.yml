filebeat.inputs:
  - type: filestream
    id: a
    paths: [/var/log/*.log]
output.kafka:
  hosts: ["localhost:29092"]
  topic: l
