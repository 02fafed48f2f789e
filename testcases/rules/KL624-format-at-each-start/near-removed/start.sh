#!/bin/bash
docker run -d --rm --name kafka-1 -p 9092:9092 --entrypoint sh apache/kafka:3.9.1 \
  -c "/opt/kafka/bin/kafka-storage.sh format -t $ID -c /conf/server.properties && /opt/kafka/bin/kafka-server-start.sh /conf/server.properties"
