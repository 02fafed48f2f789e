#!/bin/sh
docker compose --env-file old.env up -d
