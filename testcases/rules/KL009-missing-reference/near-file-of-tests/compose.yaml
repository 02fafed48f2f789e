services:
  kafka:
    image: apache/kafka:4.1.0
    volumes: ["./certs/kafka.keystore.p12:/etc/kafka/secrets/kafka.keystore.p12:ro"]
