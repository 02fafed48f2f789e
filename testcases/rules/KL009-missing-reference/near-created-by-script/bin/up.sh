#!/bin/sh
set -e
wget -q -P stack/agent https://downloads.example.com/exporter/rules.yml
mkdir -p stack/tls
cd stack/tls
envsubst < ../../broker.template > broker.properties
cd ..
docker compose up -d
