#!/bin/bash
cp /base.properties /tmp/server.properties
ln -s /tmp/server.properties /tmp/kafka.properties
echo "node.id=1" >> /tmp/kafka.properties
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
