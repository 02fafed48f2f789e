services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    volumes: ["./server.properties:/mnt/shared/config/server.properties"]
    environment:
      KAFKA_LOG_RETENTION_HOURS: 168
