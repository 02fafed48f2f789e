#!/bin/sh
curl -X PUT -H "Content-Type: application/json" http://localhost:8083/connectors/files/config \
  -d '{"config": {"connector.class": "io.debezium.connector.mysql.MySqlConnector"}}'
