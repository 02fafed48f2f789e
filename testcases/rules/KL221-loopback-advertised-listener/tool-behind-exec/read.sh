#!/bin/sh
docker compose exec registry kafka-protobuf-console-consumer --bootstrap-server bus:9092 --topic orders
