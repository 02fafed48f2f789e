#!/bin/sh
if [ -n "$OLD" ]; then DC=docker-compose; else DC="docker compose"; fi
$DC exec bus /opt/kafka/bin/kafka-topics.sh --bootstrap-server bus:9999 --create --topic orders
