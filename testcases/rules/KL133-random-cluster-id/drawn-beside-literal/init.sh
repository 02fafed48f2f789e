#!/bin/sh
bin/kafka-storage.sh format --cluster-id "$(bin/kafka-storage.sh random-uuid)" --config mq1.properties
bin/kafka-storage.sh format --cluster-id "Zk3vQm8xT0aB7cLw2nYp5g" --config mq2.properties
bin/kafka-storage.sh format --cluster-id "Zk3vQm8xT0aB7cLw2nYp5g" --config mq3.properties
