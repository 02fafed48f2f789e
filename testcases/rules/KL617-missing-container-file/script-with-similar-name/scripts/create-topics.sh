#!/bin/bash
/opt/kafka/bin/kafka-topics.sh --bootstrap-server bus:19092 --create --if-not-exists --topic orders
