#!/bin/bash
cp /base.properties /tmp/server.properties
FILE=$(find /tmp -name "server.*")
echo "node.id=1" >> "$FILE"
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
