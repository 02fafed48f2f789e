FROM apache/kafka:4.0.0
ENV KAFKA_LOG_DIRS=/srv/kafka
