#!/bin/sh
set -e
docker compose -f compose.yml -f web.yml logs web
