#!/bin/sh
echo "message.max.bytes=6000000" >> /opt/kafka/config/server.properties
