services:
  events:
    image: quay.io/debezium/kafka:3.2
