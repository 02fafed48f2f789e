#!/bin/sh
bin/kafka-storage.sh format --cluster-id "$(bin/kafka-storage.sh random-uuid)" --config mq1.properties
id=$(sed -n s/^cluster.id=//p /var/lib/kafka/data/meta.properties)
bin/kafka-storage.sh format --cluster-id "$id" --config mq2.properties
bin/kafka-storage.sh format --cluster-id "$id" --config mq3.properties
