#!/bin/sh
tar xzf "kafka_2.13-$VERSION.tgz" -C /opt
cp server.properties /opt/kafka/config/
systemctl enable --now kafka.service
