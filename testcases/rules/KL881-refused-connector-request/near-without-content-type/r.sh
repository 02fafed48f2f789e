#!/bin/sh
docker compose up -d
curl -X POST -H "Content-Type: application/json" http://localhost:8083/connectors -d @c.json
