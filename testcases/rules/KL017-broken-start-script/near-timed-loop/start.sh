#!/bin/bash
cp /config/server.properties /tmp/server.properties
time -p until [ -w /var/lib/kafka/data ]; do
  sleep 1
done
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t q7RtWm2xSYuJ9dKcPz4aLg -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
