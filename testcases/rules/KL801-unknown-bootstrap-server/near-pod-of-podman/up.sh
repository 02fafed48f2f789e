#!/bin/sh
podman pod create --name dev -p 9092:9092 -p 8080:8080
podman run -d --pod dev --name bus docker.io/apache/kafka:4.1.0
podman run -d --pod dev --name ui -e KAFKA_CLUSTERS_0_NAME=a -e KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS=localhost:9092 ghcr.io/kafbat/kafka-ui:v1.2.0
