#!/bin/bash
curl -X POST -H 'Content-Type: application/json' https://api.aiven.io/v1/project/p/service/connect/connectors -d @aiven.json
