#!/bin/sh
docker compose -f "$1" up -d
