#!/bin/sh
docker compose --env-file ids.env --env-file local.env up -d
