services:
  mq1:
    extends:
      file: ../base/compose.yml
    service: mq1
  web:
    image: acme/web:2
    environment: {KAFKA_BOOTSTRAP_SERVERS: "mq1:9092"}
