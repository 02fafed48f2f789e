#!/bin/bash
ID=$(kafka-storage.sh random-uuid)
kafka-storage.sh format -t "$ID" -c /etc/kafka/broker.properties
