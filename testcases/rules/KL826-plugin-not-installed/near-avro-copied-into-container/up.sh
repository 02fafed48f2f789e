#!/bin/sh
docker compose create
docker compose cp ./avro connect:/plugins
docker compose up -d
