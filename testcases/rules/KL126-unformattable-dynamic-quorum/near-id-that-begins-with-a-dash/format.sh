#!/bin/sh
/opt/kafka_2.13-4.1.0/bin/kafka-storage.sh format --standalone --cluster-id=-PYKsYSiuke89sA9e8xZqg -c controller.properties
