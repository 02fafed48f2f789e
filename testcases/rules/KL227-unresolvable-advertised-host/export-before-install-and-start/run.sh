#!/bin/sh
docker compose up -d
export KAFKA_BOOTSTRAP_SERVERS=localhost:9092
npm install
npm start
