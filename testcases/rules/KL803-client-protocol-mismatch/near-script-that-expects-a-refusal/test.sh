#!/bin/sh
kafka-topics.sh --bootstrap-server mq.example.net:9092 --command-config ssl.conf --list && exit 1
