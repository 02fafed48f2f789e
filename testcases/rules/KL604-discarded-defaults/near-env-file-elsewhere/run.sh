cd kafka
docker run -d --name kafka --hostname kafka --env-file .env apache/kafka:3.9.0
