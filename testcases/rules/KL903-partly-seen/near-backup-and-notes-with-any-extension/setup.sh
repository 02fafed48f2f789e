#!/bin/sh
CLUSTER_ID=b7TqLx0aR4mYc2VnKe9sPg
kafka-storage.sh format --ignore-formatted -t "$CLUSTER_ID" -c /etc/kafka/server.properties
