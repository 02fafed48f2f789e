image: apache/kafka:4.1.0
