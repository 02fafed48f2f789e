#!/bin/sh
docker compose exec tools kafka-avro-console-consumer --bootstrap-server bus:9092 --topic orders --property schema.registry.url=http://localhost:8081
