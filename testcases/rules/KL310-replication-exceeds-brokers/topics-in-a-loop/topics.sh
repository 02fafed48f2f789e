#!/bin/bash
create() {
  kafka-topics.sh --bootstrap-server kafka:9092 --create --topic "$1" --partitions "$2" --replication-factor "$3"
}
for t in orders:1:1 bids:3:3; do
  IFS=: read -r name partitions copies <<< "$t"
  create "$name" "$partitions" "$copies"
done
