#!/bin/bash
curl -s -G http://localhost:8083/connectors -d expand=status -d expand=info | jq .
