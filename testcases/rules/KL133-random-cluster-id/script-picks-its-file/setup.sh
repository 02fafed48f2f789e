#!/bin/bash
ID=$(kafka-storage.sh random-uuid)
case "$HOSTNAME" in
  kafka1) kafka-storage.sh format -t "$ID" -c node1.properties ;;
  kafka2) kafka-storage.sh format -t "$ID" -c node2.properties ;;
  kafka3) kafka-storage.sh format -t "$ID" -c node3.properties ;;
esac
