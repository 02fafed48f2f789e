#!/bin/sh
ssh c1.example.com bin/kafka-metadata-quorum.sh --bootstrap-controller localhost:9093 describe --status
