#!/bin/bash
set -e
F=/opt/kafka/config/my.properties
set_prop() { sed -i "s|^$1=.*|$1=$2|" "$F"; }
set_prop node.id "$ID"
set_prop advertised.listeners "INTERNAL://kafka$ID:29092"
/opt/kafka/bin/kafka-storage.sh format -g -t q1Sh-9_ISia_zwGINzRvyQ -c $F
exec /opt/kafka/bin/kafka-server-start.sh $F
