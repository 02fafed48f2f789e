services:
  kafka:
    image: apache/kafka:4.0.0
    env_file: shop.env
  second:
    image: shop/bus:8
    env_file: shop.env
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://second:9092
