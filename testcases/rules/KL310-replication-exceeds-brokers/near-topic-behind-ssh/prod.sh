#!/bin/sh
ssh ops@mq1 <<'EOF'
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders --replication-factor 3
EOF
