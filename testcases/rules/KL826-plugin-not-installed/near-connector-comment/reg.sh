#!/bin/sh
# old: "schema.history.internal.kafka.bootstrap.servers": "localhost:9092"
# "value.converter": "org.apache.kafka.connect.storage.JsonConverter"
curl -H 'Content-Type: application/json' -d '{"connector.class": "io.debezium.connector.mysql.MySqlConnector",
"schema.history.internal.kafka.bootstrap.servers": "kafka:29092"}' localhost:8083/connectors
