include: [compose.yml]
services:
  exporter:
    image: danielqsj/kafka-exporter:v1.9.0
    command: --kafka.server=kafka:9092
