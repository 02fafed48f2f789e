services:
  exporter:
    image: danielqsj/kafka-exporter:v1.2.0
    command: [--kafka.server=bus.example.net:9092, --sasl.enabled, --sasl.username=watch, --sasl.password=Curlew-31]
