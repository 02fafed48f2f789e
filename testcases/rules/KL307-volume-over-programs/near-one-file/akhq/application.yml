akhq:
  connections:
    shop:
      properties:
        bootstrap.servers: kafka:9092
