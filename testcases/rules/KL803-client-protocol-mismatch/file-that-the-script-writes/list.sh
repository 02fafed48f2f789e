#!/bin/sh
cat > /tmp/admin.conf <<EOF
security.protocol=SSL
EOF
kafka-topics.sh --bootstrap-server mq.example.net:9092 --command-config /tmp/admin.conf --list
