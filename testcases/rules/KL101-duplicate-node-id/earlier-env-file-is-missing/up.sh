#!/bin/sh
docker compose --env-file local.env --env-file ids.env up -d
