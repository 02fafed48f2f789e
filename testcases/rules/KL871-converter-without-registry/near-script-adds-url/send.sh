#!/bin/sh
jq --arg url "$REGISTRY" '.config["value.converter.schema.registry.url"] = $url' shop.json > /tmp/ready.json
