#!/bin/bash
vault kv get -field=settings secret/bus > .env
source .env
docker compose up -d
