services:
  exporter:
    image: danielqsj/kafka-exporter:v1.9.0
    depends_on: [kafka]
    restart: unless-stopped
