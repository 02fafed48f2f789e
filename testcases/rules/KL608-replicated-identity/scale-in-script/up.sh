#!/bin/sh
docker compose up -d --scale broker=3
