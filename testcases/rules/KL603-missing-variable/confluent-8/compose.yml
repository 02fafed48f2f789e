services:
  kafka:
    image: confluentinc/cp-kafka:8.0.0
    environment:
      CLUSTER_ID: CKJ5rd73T1CIWYt3PyYxmA
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
