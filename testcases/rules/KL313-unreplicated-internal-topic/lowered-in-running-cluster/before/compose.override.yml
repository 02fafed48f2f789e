services:
  kafka-1:
    environment:
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: [kafka-1-data:/var/lib/kafka/data]
  kafka-2:
    environment:
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: [kafka-2-data:/var/lib/kafka/data]
  kafka-3:
    environment:
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: [kafka-3-data:/var/lib/kafka/data]
volumes:
  kafka-1-data:
  kafka-2-data:
  kafka-3-data:
