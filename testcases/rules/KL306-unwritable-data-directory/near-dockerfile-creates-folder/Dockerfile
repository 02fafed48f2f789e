FROM apache/kafka:4.0.0
ENV KAFKA_LOG_DIRS=/srv/kafka
USER root
RUN install -d -o appuser /srv/kafka
USER appuser
