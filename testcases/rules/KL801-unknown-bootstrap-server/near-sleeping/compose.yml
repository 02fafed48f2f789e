services:
  kafka:
    image: apache/kafka:4.1.0
  jars:
    image: confluentinc/cp-kafka-connect:8.0.0
    command: tail -f /dev/null
    environment:
      CONNECT_BOOTSTRAP_SERVERS: kafka:9999
