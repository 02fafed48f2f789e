#!/bin/sh
/opt/kafka_2.13-4.1.0/bin/kafka-storage.sh format -g -t Vw3c9LmQRZ2hXo5Tn8yKbA -c /app/bus.properties
exec /opt/kafka_2.13-4.1.0/bin/kafka-server-start.sh /app/bus.properties
