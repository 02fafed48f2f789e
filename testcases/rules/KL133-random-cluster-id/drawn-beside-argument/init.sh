#!/bin/sh
bin/kafka-storage.sh format --cluster-id "$1" --config mq1.properties
bin/kafka-storage.sh format --cluster-id "$(bin/kafka-storage.sh random-uuid)" --config mq2.properties
bin/kafka-storage.sh format --cluster-id "$1" --config mq3.properties
