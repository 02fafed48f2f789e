docker compose exec kafka /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic a
docker compose exec kafka /opt/kafka/bin/kafka-features.sh --bootstrap-controller kafka:9092 describe
