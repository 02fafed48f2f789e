services:
  app:
    image: acme/app:1
    networks: [theirs]
    environment:
      KAFKA_BOOTSTRAP_SERVERS: broker:9092
networks: {theirs: {name: platform_default, external: true}}
