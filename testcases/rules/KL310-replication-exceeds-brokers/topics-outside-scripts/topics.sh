#!/bin/sh
docker exec -i kafka bash <<EOF
/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic here --partitions 1 --replication-factor 3
EOF
