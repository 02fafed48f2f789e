output.kafka:
  hosts: ["localhost:9092"]
  topic: logs
