#!/bin/sh
docker run obsidiandynamics/kafdrop -d --rm -p 9000:9000 -e KAFKA_BROKERCONNECT=10.8.0.5:9092
