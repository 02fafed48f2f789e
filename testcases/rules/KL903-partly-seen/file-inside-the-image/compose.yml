services:
  kafka:
    image: apache/kafka:4.0.0
    command: /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/broker.properties
