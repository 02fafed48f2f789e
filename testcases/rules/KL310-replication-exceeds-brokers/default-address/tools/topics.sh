#!/bin/sh
BROKERS="${BROKERS:-oak.example.net:9092}"
REPLICAS=4
create() {
  kafka-topics.sh --bootstrap-server "$BROKERS" --create --topic "$1" --replication-factor "$REPLICAS"
}
create parcels
