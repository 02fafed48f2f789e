#!/bin/bash
for host in "$@"; do
  ssh "$host" 'kafka-storage.sh format -t $(kafka-storage.sh random-uuid) -c /etc/kafka/server.properties'
done
