#!/bin/sh
set -e
wget -q -O stack/agent/exporter.yml https://downloads.example.com/exporter/rules.yml
cp defaults/broker.properties /etc/tls/broker.properties
docker compose -f stack/compose.yml up -d
