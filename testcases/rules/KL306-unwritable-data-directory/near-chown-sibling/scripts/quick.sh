docker run -d -p 9092:9092 apache/kafka:4.1.0
