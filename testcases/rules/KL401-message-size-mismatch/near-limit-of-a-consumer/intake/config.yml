kafka:
  - { name: "bootstrap.servers", value: "bus:9092" }
  - { name: "fetch.message.max.bytes", value: 30000000 }
