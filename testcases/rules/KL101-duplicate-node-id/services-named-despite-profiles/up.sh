#!/bin/sh
set -e
docker compose up -d oak elm ash
