#!/bin/sh
curl -X POST -H "Content-Type: application/json" -d @mirror.json https://connect.dr.example.com:8083/connectors
