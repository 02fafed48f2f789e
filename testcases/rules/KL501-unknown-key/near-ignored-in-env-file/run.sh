docker run -d --name kafka --hostname kafka --env-file kafka.env apache/kafka:3.9.0
