#!/bin/sh
set -e
/opt/kafka_2.13-4.1.0/bin/kafka-storage.sh format --ignore-formatted -t Mx4tG0nVQ7e2rWb9ZyHcuA -c server.properties
exec /opt/kafka_2.13-4.1.0/bin/kafka-server-start.sh server.properties
