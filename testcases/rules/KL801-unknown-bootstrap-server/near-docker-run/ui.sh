#!/bin/sh
docker run -d --network shop_default -e KAFKA_CLUSTERS_0_NAME=a -e KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS=kafka:29092 kafbat/kafka-ui:v1.2.0
docker run -d --network host --name other -e KAFKA_BROKERCONNECT=localhost:9092 obsidiandynamics/kafdrop:4.0.2
