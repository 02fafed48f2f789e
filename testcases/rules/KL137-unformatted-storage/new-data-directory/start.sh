#!/bin/sh
mkdir -p /srv/kafka
exec /opt/kafka/bin/kafka-server-start.sh server.properties
