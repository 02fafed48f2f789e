akhq:
  connections:
    a:
      properties:
        bootstrap.servers: kafka:29092
