#!/bin/sh
docker compose up -d
docker run -d --name ui -e KAFKA_CLUSTERS_0_NAME=a -e KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS=kafka:9092 ghcr.io/kafbat/kafka-ui:v1.2.0
docker network connect shop_default ui
