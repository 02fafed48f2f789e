#!/bin/sh
export SQL_BROKERS=kafka:9092
docker compose --profile sql up -d
