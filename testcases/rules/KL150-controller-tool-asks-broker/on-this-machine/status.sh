#!/bin/sh
bin/kafka-metadata-quorum.sh --bootstrap-controller localhost:9092 describe --status
