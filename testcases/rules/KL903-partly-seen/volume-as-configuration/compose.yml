services:
  kafka:
    image: apache/kafka:4.0.0
    environment:
      KAFKA_NODE_ID: 1
    volumes:
      - config:/mnt/shared/config
volumes:
  config: {}
