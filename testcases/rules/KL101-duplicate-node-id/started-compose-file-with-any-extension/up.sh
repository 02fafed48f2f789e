#!/bin/sh
docker compose -f bus.live up -d
