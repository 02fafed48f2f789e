#!/bin/bash
docker exec kafka /scripts/kafka-topics.sh --bootstrap-server localhost:9092 --list
