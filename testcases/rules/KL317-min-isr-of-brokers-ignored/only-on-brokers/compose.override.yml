services:
  controller:
    environment:
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: [controller-data:/var/lib/kafka/data]
  broker-2:
    environment:
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: [broker-2-data:/var/lib/kafka/data]
  broker-3:
    environment:
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: [broker-3-data:/var/lib/kafka/data]
volumes:
  controller-data:
  broker-2-data:
  broker-3-data:
