FROM apache/kafka:4.1.0
HEALTHCHECK --interval=5s CMD nc -z localhost 9092
