#!/bin/sh
kafka-server-start.sh /etc/kafka/server.properties
