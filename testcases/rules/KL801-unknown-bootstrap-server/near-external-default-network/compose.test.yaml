services:
  app:
    image: example/app
    networks: [n]
    environment:
      KAFKA_BOOTSTRAP_SERVERS: kafka:19092
networks:
  n: {external: true, name: shop_default}
