#!/bin/bash
# Sends only the "config" of the file in the last argument.
curl() {
  local file="${*: -1}"
  command curl "${@:1:$#-1}" "$(jq .config "${file#@}")"
}

curl -X PUT -H 'Content-Type: application/json' http://localhost:8083/connectors/shop/config -d @shop.json
