services:
  app:
    image: acme/app:1
    networks: [lan]
    environment:
      KAFKA_BOOTSTRAP_SERVERS: kafka:9092
networks: {lan: {name: backbone, external: true}}
