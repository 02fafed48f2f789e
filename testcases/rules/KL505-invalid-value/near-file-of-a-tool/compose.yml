services:
  list:
    image: apache/kafka:4.0.0
    volumes: ["./client.properties:/etc/client.properties:ro"]
    command: /opt/kafka/bin/kafka-topics.sh --bootstrap-server mq.example.net:9092 --command-config /etc/client.properties --list
    environment:
      KAFKA_OPTS: -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=https://sso.example.net/token
