#!/bin/sh
set -e
docker compose -f mq/compose.yml --project-directory . up -d
