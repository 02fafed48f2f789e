#!/bin/sh
cd "$(dirname "$0")"
/opt/kafka/bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c server.properties
/opt/kafka/bin/kafka-server-start.sh server.properties
