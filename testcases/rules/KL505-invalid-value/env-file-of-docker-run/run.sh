docker run --name kafka --env-file kafka.env apache/kafka:4.0.0
