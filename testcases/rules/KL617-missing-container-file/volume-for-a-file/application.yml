akhq:
  connections:
    shop:
      properties:
        bootstrap.servers: kafka.example.com:9092
