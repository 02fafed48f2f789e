output.kafka:
  hosts: ["bus:9095"]
  topic: logs
  sasl.mechanism: PLAIN
  sasl.username: ann
  sasl.password: tulip-42-lamp
