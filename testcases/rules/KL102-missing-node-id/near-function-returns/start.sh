#!/bin/bash
setp() {
  [ -z "$2" ] && return
  sed -i "s|^$1=.*|$1=$2|" /opt/kafka/config/kraft/server.properties
}
setp advertised.listeners PLAINTEXT://kafka:9092
setp node.id "${NODE_ID:-}"
setp num.partitions "${PARTITIONS:-}"
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/kraft/server.properties
