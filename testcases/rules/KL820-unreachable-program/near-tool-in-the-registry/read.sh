#!/bin/sh
docker compose exec registry kafka-avro-console-consumer --bootstrap-server bus:9092 --topic orders
docker compose exec tools kafka-avro-console-consumer --bootstrap-server bus:9092 --topic orders --property schema.registry.url=http://registry:8081
docker compose exec tools kafka-avro-console-consumer --bootstrap-server bus:9092 --topic orders "$@"
