#!/bin/sh
docker run -d --network host -e KAFKA_CLUSTERS_0_NAME=local -e KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS=localhost:9092 kafbat/kafka-ui:v1.2.0
