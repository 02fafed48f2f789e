#!/bin/sh
set -eu
set +o errexit
/opt/kafka/bin/kafka-storage.sh format -t "$CLUSTER_ID" -c /server.properties
exec /opt/kafka/bin/kafka-server-start.sh /server.properties
