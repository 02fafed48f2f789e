FROM apache/kafka:4.1.1
# kraftlint: ignore[KL501]
ENV KAFKA_LOG_RETENTON_HOURS=48
