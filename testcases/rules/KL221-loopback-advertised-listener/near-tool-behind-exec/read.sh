#!/bin/sh
docker compose exec registry kafka-protobuf-console-consumer --bootstrap-server bus:19092 --topic orders
