#!/bin/sh
curl -X PUT -H 'Content-Type: application/json' http://localhost:8083/connectors/search/config -d '{
  "connector.class": "io.confluent.connect.elasticsearch.ElasticsearchSinkConnector",
  "topics": "orders"
}'
