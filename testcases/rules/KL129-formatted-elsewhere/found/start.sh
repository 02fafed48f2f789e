#!/bin/sh
cd "$(dirname "$0")"
/opt/kafka/bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-server-start.sh server.properties
