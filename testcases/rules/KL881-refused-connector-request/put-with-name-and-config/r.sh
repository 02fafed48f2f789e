#!/bin/sh
docker compose up -d
curl -H "Content-Type: application/json" -X PUT http://localhost:8083/connectors/inv/config -d @c.json
