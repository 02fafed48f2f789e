#!/bin/sh
cat > /etc/kafka/jaas.conf <<EOF
KafkaServer {
  org.apache.kafka.common.security.plain.PlainLoginModule required
  username="admin"
  password="heron-12";
};
EOF
export KAFKA_OPTS=-Djava.security.auth.login.config=/etc/kafka/jaas.conf
exec kafka-server-start.sh server.properties
