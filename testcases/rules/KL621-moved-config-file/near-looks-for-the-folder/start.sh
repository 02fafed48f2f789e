#!/bin/sh
cd kafka_2.13-4.0.0
if [ -d config/kraft ]; then
  bin/kafka-server-start.sh config/kraft/server.properties
else
  bin/kafka-server-start.sh config/server.properties
fi
