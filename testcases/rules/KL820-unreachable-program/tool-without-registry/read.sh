#!/bin/sh
docker compose exec tools kafka-avro-console-consumer --bootstrap-server bus:9092 --topic orders
