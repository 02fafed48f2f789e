#!/bin/bash
set -e
cat common.properties node$1.properties > /etc/kafka/server.properties
/opt/kafka/bin/kafka-storage.sh format -g -t q1Sh-9_ISia_zwGINzRvyQ -c /etc/kafka/server.properties
exec /opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
