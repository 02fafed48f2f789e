#!/bin/bash
if [ ! -f /var/lib/kafka/data/meta.properties ]; then
  /opt/kafka/bin/kafka-storage.sh format -g -t Mx4tG0nVQ7e2rWb9ZyHcuA -c /etc/oak.properties
exec /opt/kafka/bin/kafka-server-start.sh /etc/oak.properties
