#!/bin/bash
mkdir -p build
jq .config shop.json > build/shop.json
curl -X PUT -H 'Content-Type: application/json' http://localhost:8083/connectors/shop/config -d @build/shop.json
