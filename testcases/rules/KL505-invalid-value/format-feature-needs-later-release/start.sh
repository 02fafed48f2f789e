#!/bin/bash
cp /base.properties /tmp/server.properties

/opt/kafka/bin/kafka-storage.sh format --ignore-formatted --release-version 3.9 --feature eligible.leader.replicas.version=1 -t MkU3OEVBNTcwNTJENDM2Qk -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
