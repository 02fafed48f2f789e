#!/bin/sh
wget -qO own.properties "$1/common.properties"
echo "node.id=$2" >> own.properties
kafka-server-start.sh own.properties
