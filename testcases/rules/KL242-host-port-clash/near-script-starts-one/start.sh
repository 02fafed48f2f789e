#!/bin/sh
if [ "$1" = second ]; then
  bin/kafka-server-start.sh second.properties
else
  bin/kafka-server-start.sh server.properties
fi
