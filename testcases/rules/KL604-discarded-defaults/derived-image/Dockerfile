FROM apache/kafka:4.0.0
ENV KAFKA_NODE_ID=1
