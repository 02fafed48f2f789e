services:
  kafka:
    image: apache/kafka:3.7.0
    environment:
      KAFKA_HEAP_OPTS: -Xmx1g
