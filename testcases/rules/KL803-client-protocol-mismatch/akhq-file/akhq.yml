akhq:
  connections:
    shop:
      properties:
        bootstrap.servers: kafka:29092
