#!/bin/bash
ID=$(kafka-storage.sh random-uuid)
for host in "$@"; do
  ssh "$host" "kafka-storage.sh format -t $ID -c /etc/kafka/server.properties"
done
