#!/bin/sh
kafka-topics --bootstrap-server bus:9192 --create --if-not-exists --topic parcels --replication-factor 1
