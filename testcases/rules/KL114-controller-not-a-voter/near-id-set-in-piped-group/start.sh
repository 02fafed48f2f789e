#!/bin/bash
cp /base.properties /tmp/server.properties
ID=1
hostname | { read -r NAME; ID=2; echo "Starting $NAME"; }
echo "node.id=$ID" >> /tmp/server.properties
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
