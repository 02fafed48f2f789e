#!/bin/bash
if [ -n "$NODE_ID" ]; then
  sed -i "s/^node.id=.*/node.id=$NODE_ID/" /opt/kafka/config/server.properties
fi
/opt/kafka/bin/kafka-storage.sh format -g -t q7RtWm2xSYuJ9dKcPz4aLg -c /opt/kafka/config/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties
