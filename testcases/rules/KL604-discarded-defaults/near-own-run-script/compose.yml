services:
  kafka:
    image: apache/kafka:3.9.0
  topics:
    image: apache/kafka:3.9.0
    network_mode: service:kafka
    command: [sh, /run.sh]
    environment:
      KAFKA_TOPIC: orders
    volumes:
      - ./topics.sh:/run.sh
