services:
  mq:
    image: bitnamilegacy/kafka:3.9.0
    profiles: [debug]
    ports: ["9092:9092"]
