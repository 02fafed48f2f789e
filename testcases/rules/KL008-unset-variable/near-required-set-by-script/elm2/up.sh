#!/bin/sh
export CLUSTER_ID="$(cat /run/secrets/id)"
docker compose up -d
