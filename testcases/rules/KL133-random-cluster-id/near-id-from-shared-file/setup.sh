#!/bin/bash
ID=$(cat /mnt/shared/id || kafka-storage.sh random-uuid | tee /mnt/shared/id)
kafka-storage.sh format -t "$ID" -c /etc/kafka/server.properties
