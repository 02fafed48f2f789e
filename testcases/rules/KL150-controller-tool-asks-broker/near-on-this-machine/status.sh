#!/bin/sh
bin/kafka-metadata-quorum.sh --bootstrap-controller localhost:9093 describe --status
