#!/bin/bash
docker compose up -d
kubectl port-forward svc/kafka 9092 &
KAFKA_BROKERS=localhost:9092 go run .
