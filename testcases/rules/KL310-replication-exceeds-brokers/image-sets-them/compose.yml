services:
  kafka:
    image: apache/kafka:4.1.1
