#!/bin/sh
docker compose up -d
curl -X POST http://localhost:8083/connectors -d @c.json
