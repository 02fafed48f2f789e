#!/bin/sh
docker compose exec bus /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9095 --create --topic orders
