#!/bin/sh
. ./scripts/stop.sh
docker compose up -d
