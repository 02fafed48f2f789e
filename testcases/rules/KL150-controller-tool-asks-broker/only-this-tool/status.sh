#!/bin/sh
/opt/kafka_2.13-4.1.0/bin/kafka-metadata-quorum.sh --bootstrap-controller 10.0.0.5:9092 describe --status
