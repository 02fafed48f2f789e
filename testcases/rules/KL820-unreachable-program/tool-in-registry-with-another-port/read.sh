#!/bin/sh
docker compose exec registry kafka-avro-console-consumer --bootstrap-server bus:9092 --topic orders
