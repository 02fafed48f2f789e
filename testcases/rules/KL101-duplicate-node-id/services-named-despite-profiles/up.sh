#!/bin/sh
set -e
docker compose -f compose.yml up -d oak elm ash
