#!/bin/sh
STAGE="$1"
docker compose -f compose.yml -f "compose.$STAGE.yml" --env-file "$STAGE.env" up -d
