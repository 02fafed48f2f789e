#!/bin/bash
cp /opt/kafka/config/server.properties /tmp/server.properties
sed -i "s|^log.dirs=.*|log.dirs=/var/lib/kafka/data|" /tmp/server.properties
sed -i '/^# The default number of log partitions/a compression.type=lz4' /tmp/server.properties
/opt/kafka/bin/kafka-storage.sh format --standalone --ignore-formatted -t q7RtWm2xSYuJ9dKcPz4aLg -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
