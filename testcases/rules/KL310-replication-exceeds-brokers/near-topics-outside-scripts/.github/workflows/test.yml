on: push
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - run: docker compose up -d
      - run: docker compose exec kafka /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic flow --partitions 1 --replication-factor 1
