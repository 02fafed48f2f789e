#!/bin/sh
docker compose -p green up -d
