#!/bin/sh
curl -X PUT -H 'Content-Type: application/json' localhost:8083/connectors/first/config -d '{
  "connector.class": "org.apache.kafka.connect.file.FileStreamSourceConnector",
  "topic": "lines"
}'
curl -X PUT -H 'Content-Type: application/json' localhost:8083/connectors/second/config -d "{
  \"connector.class\": \"org.apache.kafka.connect.file.FileStreamSinkConnector\",
  $COMMON
}"
