#!/bin/sh
kafka-topics.sh --bootstrap-server bus:9092 --create --topic logs --config bucket.enable=true
