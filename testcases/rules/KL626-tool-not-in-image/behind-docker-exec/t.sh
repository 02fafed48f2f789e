#!/bin/sh
docker compose up -d
docker compose exec kafka kafka-topics --bootstrap-server localhost:9092 --list
