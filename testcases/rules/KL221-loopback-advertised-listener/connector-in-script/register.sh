#!/bin/sh
curl -X POST -H "Content-Type: application/json" http://localhost:8083/connectors -d '{
 "name": "shop",
 "config": {
  "connector.class": "io.debezium.connector.mysql.MySqlConnector",
  "database.history.kafka.bootstrap.servers": "kafka:9092",
  "database.history.kafka.topic": "shop-history"
 }
}'
