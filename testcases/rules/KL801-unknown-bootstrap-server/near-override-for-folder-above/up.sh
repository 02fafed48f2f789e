#!/bin/sh
docker compose -f compose.yaml -f more/debug.yaml up
