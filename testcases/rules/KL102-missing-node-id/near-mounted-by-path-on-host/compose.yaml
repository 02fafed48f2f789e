services:
  bus:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
    volumes:
      - ~/shop/settings:/mnt/shared/config
