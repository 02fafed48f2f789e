services:
  kafka:
    image: acme/kafka:4.1.0
    environment: {KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: "broker,controller"}
  other:
    build: .
  orders:
    image: shop/orders:1.4
    depends_on:
      kafka: {condition: service_healthy}
      other: {condition: service_healthy}
