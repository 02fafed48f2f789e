services:
  app:
    image: acme/app:1
    environment:
      KAFKA_BOOTSTRAP_SERVERS: kafka:19092
    networks: [kafka]
networks:
  kafka:
    name: kafka_default
    external: true
