#!/bin/sh
set -e
FILE=/etc/kafka/kraft/server.properties
dub template /etc/confluent/docker/kafka.properties.template "$FILE"
kafka-storage format -g -t Zm9yZXN0LW9mLW5vZGVzMQ -c "$FILE"
exec kafka-server-start "$FILE"
