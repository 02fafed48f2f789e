#!/bin/sh
bin/kafka-storage.sh format --cluster-id "$(bin/kafka-storage.sh random-uuid | tee id)" --config mq1.properties
bin/kafka-storage.sh format --cluster-id "$(cat id)" --config mq2.properties
bin/kafka-storage.sh format --cluster-id "$(cat id)" --config mq3.properties
