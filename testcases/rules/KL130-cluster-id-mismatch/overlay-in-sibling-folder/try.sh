#!/bin/sh
docker compose -f common/compose.yml up -d
