#!/bin/sh
cd local
kafka-topics.sh --bootstrap-server mq.example.net:9092 --command-config admin.conf --list
