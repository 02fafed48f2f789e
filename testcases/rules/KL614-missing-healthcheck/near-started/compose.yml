services:
  kafka:
    image: apache/kafka:4.1.0
  orders:
    image: shop/orders:1.4
    depends_on:
      kafka: {condition: service_started}
  bills:
    image: shop/bills:1.4
    depends_on:
      kafka: {condition: service_healthy, required: false}
