services:
  audit:
    image: apache/kafka:4.1.0
    command: /opt/kafka/bin/kafka-topics.sh --bootstrap-server events.example.com:9095 --list --command-config /c.properties
    volumes: ["./c.properties:/c.properties"]
    environment:
      KAFKA_OPTS: -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=https://login.example.com/token
