#!/bin/bash
cp /config/server.properties /tmp/server.properties
VOTERS=(1@kafka:9093 2@kafka2.example.org:9093 3@kafka3.example.org:9093)
IFS=,
echo "controller.quorum.voters=${VOTERS[*]}" >> /tmp/server.properties
unset IFS
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t q7RtWm2xSYuJ9dKcPz4aLg -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
