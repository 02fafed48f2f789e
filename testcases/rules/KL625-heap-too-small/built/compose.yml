services:
  kafka:
    build: .
    mem_limit: 1g
    environment:
      - KAFKA_HEAP_OPTS=-Xmx200m -Xms200m
