#!/bin/sh
export BROKERS="$1"
docker compose up -d
