services:
  kafka:
    image: confluentinc/confluent-local:7.9.0
    healthcheck: {disable: true}
  orders:
    image: shop/orders:1.4
    depends_on:
      kafka:
        condition: service_healthy
  bills:
    image: shop/bills:1.4
    depends_on:
      kafka:
        condition: service_healthy
