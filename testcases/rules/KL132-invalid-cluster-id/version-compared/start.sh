#!/bin/bash
set -e
if [ "$KAFKA_VERSION" = 3.5.0 ]; then
  echo "This release is no longer supported."
  exit 1
fi
kafka-storage.sh format -t my-cluster -c server.properties --ignore-formatted
exec kafka-server-start.sh server.properties
