#!/bin/bash
/opt/kafka_2.13-3.5.2/bin/kafka-storage.sh format -t "<cluster id>" -c /etc/kafka/server.properties
