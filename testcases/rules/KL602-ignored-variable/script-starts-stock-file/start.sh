#!/bin/sh
set -e
FILE=/etc/kafka/kraft/server.properties
kafka-storage format -g -t Zm9yZXN0LW9mLW5vZGVzMQ -c "$FILE"
exec kafka-server-start "$FILE"
