FROM apache/kafka:4.1.1
HEALTHCHECK --interval=20s CMD curl -sf localhost:9092
