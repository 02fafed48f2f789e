#!/bin/sh
curl -X POST -H "Content-Type: application/json" --data @clicks.json http://localhost:8083/connectors
