services:
  fir:
    environment:
      KAFKA_HEAP_OPTS: -Xmx2g
