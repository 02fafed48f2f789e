services:
  base:
    image: apache/kafka:4.0.0
