#!/bin/bash
cp /base.properties /tmp/server.properties
ID=2
add_id() {
  local ID
  echo "node.id=${ID:-1}" >> /tmp/server.properties
}
add_id
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
