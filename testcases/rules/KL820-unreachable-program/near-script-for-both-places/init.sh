#!/bin/sh
if [ -f /.dockerenv ]; then
  curl -X PUT -H 'Content-Type: application/json' -d @/shop.json http://connect:8083/connectors/shop/config
else
  curl -X PUT -H 'Content-Type: application/json' -d @/shop.json http://localhost:8083/connectors/shop/config
fi
