#!/bin/sh
jq --arg l "$SR_LOGIN" '.config += {"value.converter.basic.auth.credentials.source":"USER_INFO","value.converter.basic.auth.user.info":$l}' o.json | curl -H "Content-Type: application/json" -d @- localhost:8083/connectors
