services:
  broker:
    image: confluentinc/confluent-local:7.9.1
    ports: ["8082:8082"]
    environment:
      KAFKA_LISTENERS: PLAINTEXT://:9192,CONTROLLER://localhost:29093,PLAINTEXT_HOST://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker:9192,PLAINTEXT_HOST://localhost:9092
