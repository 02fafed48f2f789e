#!/bin/sh
kafka-configs.sh --bootstrap-server wren:9092 --alter --entity-type topics --entity-name scans --add-config-file /etc/kafka/scans.properties
