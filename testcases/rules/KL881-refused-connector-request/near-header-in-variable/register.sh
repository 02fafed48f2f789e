#!/bin/bash
DATA=$(cat shop.json)
curl -X POST -H "Content-Type: ${CT:-application/json}" --data "$DATA" http://localhost:8083/connectors
