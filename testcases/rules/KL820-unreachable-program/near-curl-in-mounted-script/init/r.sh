#!/bin/sh
URL=http://connect:8083
curl -X POST -H "Content-Type: application/json" $URL/connectors -d @/init/c.json
