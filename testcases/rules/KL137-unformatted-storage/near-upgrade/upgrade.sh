#!/bin/sh
# Upgrades this broker. Run it on one host after the other.
set -e
version=$1
curl -fsSLO https://downloads.apache.org/kafka/$version/kafka_2.13-$version.tgz
tar xzf kafka_2.13-$version.tgz -C /opt
systemctl stop kafka
ln -sfn /opt/kafka_2.13-$version /opt/kafka
systemctl start kafka
