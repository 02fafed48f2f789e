#!/bin/sh
BROKERS="${BROKERS:-localhost:9092}"
REPLICAS=3
create() {
  kafka-topics.sh --bootstrap-server "$BROKERS" --create --topic "$1" --replication-factor "$REPLICAS"
}
create parcels
