services:
  kafka:
    image: apache/kafka:4.1.0
    volumes:
      - ./bus.keytab:/etc/kafka/secrets/bus.keytab
