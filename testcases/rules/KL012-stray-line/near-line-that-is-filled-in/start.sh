#!/bin/sh
envsubst < server.properties > /tmp/server.properties
kafka-server-start.sh /tmp/server.properties
