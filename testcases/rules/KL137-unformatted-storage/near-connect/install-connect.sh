#!/bin/sh
# Connect runs on hosts of its own.
set -e
curl -fsSLO https://downloads.apache.org/kafka/4.1.0/kafka_2.13-4.1.0.tgz
tar xzf kafka_2.13-4.1.0.tgz -C /opt
install -m 644 kafka-connect.service /etc/systemd/system/
systemctl daemon-reload
systemctl enable --now kafka-connect
