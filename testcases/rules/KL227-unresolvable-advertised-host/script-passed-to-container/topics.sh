#!/bin/sh
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic a
