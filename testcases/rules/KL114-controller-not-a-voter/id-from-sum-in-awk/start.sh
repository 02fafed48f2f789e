#!/bin/bash
cp /base.properties /tmp/server.properties
ID=$(echo "$NODE_NAME" | awk -F- '{print $NF + 1}')
echo "node.id=$ID" >> /tmp/server.properties
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
