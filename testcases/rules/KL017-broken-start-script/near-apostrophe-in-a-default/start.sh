#!/bin/sh
cp /config/server.properties /tmp/server.properties
echo "${GREETING:-Starting the shop's broker}"
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t q7RtWm2xSYuJ9dKcPz4aLg -c /tmp/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
