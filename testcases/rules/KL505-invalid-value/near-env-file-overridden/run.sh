docker run --name kafka -e KAFKA_LOG_RETENTION_HOURS=168 --env-file kafka.env apache/kafka:4.0.0
