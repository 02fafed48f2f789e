#!/bin/sh
/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:29092 --create --topic a
