services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
