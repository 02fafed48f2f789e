services:
  billing:
    image: example/invoices:2
    environment:
      SPRING_KAFKA_BOOTSTRAP_SERVERS: queue.example.net:9092
