#!/bin/bash
if docker compose exec kafka kafka-topics --bootstrap-server kafka:29092 \
  --create --topic probe
then
  exit 1
fi
