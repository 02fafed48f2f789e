#!/bin/sh
docker compose -f compose.yaml -f bus/compose.yaml up
