#!/bin/sh
mkdir -p data/kafka
sudo chown 1000 data/kafka
docker compose up -d
