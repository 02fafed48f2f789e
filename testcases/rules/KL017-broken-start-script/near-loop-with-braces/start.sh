#!/bin/bash
cp /config/server.properties /tmp/server.properties
for ((i = 1; i <= 30; i++)); {
  [ -w /var/lib/kafka/data ] && break
  sleep 1
}
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t q7RtWm2xSYuJ9dKcPz4aLg -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
