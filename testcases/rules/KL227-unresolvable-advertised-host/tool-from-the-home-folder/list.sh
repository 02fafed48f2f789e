#!/bin/sh
"$HOME"/kafka/bin/kafka-topics.sh --list --bootstrap-server localhost:9092
