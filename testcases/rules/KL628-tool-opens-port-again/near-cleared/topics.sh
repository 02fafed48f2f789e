#!/bin/sh
docker compose exec kafka sh -c "unset JMX_PORT; /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic orders"
