#!/bin/sh
sed -i '/KAFKA_ZOOKEEPER_CONNECT/d' /etc/confluent/docker/configure
sed -i 's/cub zk-ready/echo ignore zk-ready/' /etc/confluent/docker/ensure
echo "kafka-storage format -t vvTwxwxrQIyWrI4zVGbz4Q -c /etc/kafka/kafka.properties" >> /etc/confluent/docker/ensure
