#!/bin/sh
docker compose exec bus /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:7777 --create --topic t
