#!/bin/sh
set -e
/opt/kafka_2.13-3.9.2/bin/kafka-storage.sh format --ignore-formatted -t Mx4tG0nVQ7e2rWb9ZyHcuA -c server.properties
exec /opt/kafka_2.13-3.9.2/bin/kafka-server-start.sh server.properties
