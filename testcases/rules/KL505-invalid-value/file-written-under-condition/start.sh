#!/bin/bash
if [ ! -f /tmp/server.properties ]; then
  cat /base.properties > /tmp/server.properties
fi
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
