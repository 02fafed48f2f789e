#!/bin/sh
docker compose -p blue up -d
