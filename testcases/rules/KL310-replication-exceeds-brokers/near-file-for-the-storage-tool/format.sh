#!/bin/sh
cat > /tmp/format.properties <<EOF
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@bus:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
log.dirs=/data
EOF
kafka-storage format --ignore-formatted -t 5L6g3nShT-eMCtK--X86sw -c /tmp/format.properties
