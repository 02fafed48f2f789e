#!/bin/sh
URL=http://localhost:8083
curl -X POST -H "Content-Type: application/json" $URL/connectors -d @/init/c.json
