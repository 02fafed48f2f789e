#!/bin/sh
cat > client_jaas.conf <<EOF
KafkaClient {
  org.apache.kafka.common.security.plain.PlainLoginModule required
  username="shipper"
  password="sea-salt;
};
EOF
kafka-topics.sh --bootstrap-server kafka:9092 --list
