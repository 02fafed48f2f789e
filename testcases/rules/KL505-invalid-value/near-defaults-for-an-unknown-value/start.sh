#!/bin/bash
cp /config/server.properties /tmp/server.properties
THREADS=$(nproc)
echo "num.io.threads=${THREADS:-8}" >> /tmp/server.properties
echo "${THREADS:+num.network.threads=$THREADS}" >> /tmp/server.properties
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t q7RtWm2xSYuJ9dKcPz4aLg -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
