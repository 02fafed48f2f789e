#!/bin/sh
docker compose exec kafka /opt/kafka/bin/kafka-acls.sh --bootstrap-server kafka:9092 --add --allow-principal User:shop --operation All --topic orders --group shop
