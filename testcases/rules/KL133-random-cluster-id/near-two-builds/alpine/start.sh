#!/bin/sh
id=$(kafka-storage.sh random-uuid)
kafka-storage.sh format -t "$id" -c /etc/kafka/server.properties
exec kafka-server-start.sh /etc/kafka/server.properties
