#!/bin/bash
set -e
KAFKA_VERSION=3.5.0
"/opt/kafka_2.13-$KAFKA_VERSION/bin/kafka-storage.sh" format -t my-cluster -c server.properties --ignore-formatted
exec "/opt/kafka_2.13-$KAFKA_VERSION/bin/kafka-server-start.sh" server.properties
