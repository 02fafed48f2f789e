#!/bin/bash
docker exec kafka kafka-topics.sh --bootstrap-server localhost:9092 --list 2>/dev/null || docker exec kafka /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --list
