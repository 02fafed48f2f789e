#!/bin/bash
set -e
if [[ ! -f /data/meta.properties ]]; then
  /opt/kafka/bin/kafka-storage.sh format -t q7RtWm2xSYuJ9dKcPz4aLg -c /server.properties
fi
exec /opt/kafka/bin/kafka-server-start.sh /server.properties
