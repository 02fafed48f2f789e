#!/bin/sh
docker compose up -d
curl -H "Content-Type: application/json" -X POST http://localhost:8083/connectors -d @c.json
