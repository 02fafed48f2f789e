#!/bin/sh
cd kafka_2.13-4.0.0
bin/kafka-server-start.sh config/kraft/server.properties > kafka.log
