services:
  kafka:
    environment:
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: [kafka-data:/var/lib/kafka/data]
volumes:
  kafka-data:
