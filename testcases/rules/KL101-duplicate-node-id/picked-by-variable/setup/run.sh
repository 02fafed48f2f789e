#!/bin/sh
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t "$CLUSTER_ID" -c "/setup/node$NUMBER.properties"
exec /opt/kafka/bin/kafka-server-start.sh "/setup/node$NUMBER.properties"
