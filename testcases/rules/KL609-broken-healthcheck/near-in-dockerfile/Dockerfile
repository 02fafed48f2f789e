FROM apache/kafka:4.1.1
HEALTHCHECK --interval=20s CMD nc -z localhost 9092
