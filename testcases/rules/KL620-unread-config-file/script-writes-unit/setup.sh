#!/bin/bash
kafka-storage.sh format -t Jw1VvHcIRz-lwnPSJmuXaQ -c /opt/kafka/config/kraft/server.properties
cat > /etc/systemd/system/kafka.service <<EOF
[Service]
ExecStart=/opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties
EOF
