#!/bin/bash
cp /base.properties /tmp/server.properties
ORDINAL=0
echo "node.id=$((++ORDINAL))" >> /tmp/server.properties
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
