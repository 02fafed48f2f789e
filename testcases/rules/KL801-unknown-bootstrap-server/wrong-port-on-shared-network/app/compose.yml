services:
  app:
    image: acme/app:1
    networks: [lan]
    environment:
      KAFKA_BOOTSTRAP_SERVERS: kafka:29092
networks: {lan: {name: backbone, external: true}}
