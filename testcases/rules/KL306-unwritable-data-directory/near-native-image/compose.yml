services:
  kafka:
    image: quay.io/ogunalp/kafka-native:0.11.0-kafka-3.7.0
    environment:
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9094
      KAFKA_BROKER_ID: 1
      KAFKA_LOG_DIRS: /srv/records
    volumes:
      - data:/srv/records
volumes:
  data:
