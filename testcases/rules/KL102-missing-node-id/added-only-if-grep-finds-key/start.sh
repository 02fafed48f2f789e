#!/bin/bash
cp /base.properties /tmp/server.properties
if grep -q "^broker.id=" /tmp/server.properties; then
  echo "node.id=1" >> /tmp/server.properties
fi
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
