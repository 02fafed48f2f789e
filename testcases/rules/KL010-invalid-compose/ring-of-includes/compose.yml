include: [monitoring.yml]
services:
  kafka:
    image: apache/kafka:4.0.0
    hostname: kafka
