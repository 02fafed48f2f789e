app:
  broker: kafka:9092
