#!/bin/bash
cp /base.properties /tmp/server.properties
exec 3>> /tmp/server.properties
echo "node.id=1" >&3
exec 3>&-
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
