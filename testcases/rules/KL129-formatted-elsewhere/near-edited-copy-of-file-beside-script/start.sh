#!/bin/sh
cp "$(dirname "$0")/server.properties" /opt/kafka/config/server.properties
sed -i 's|^log.dirs=.*|log.dirs=/data/kafka|' /opt/kafka/config/server.properties
/opt/kafka/bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c /opt/kafka/config/server.properties
/opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties
