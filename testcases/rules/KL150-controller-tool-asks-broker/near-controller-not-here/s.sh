#!/bin/sh
# run on a controller host
bin/kafka-metadata-quorum.sh --bootstrap-controller localhost:9093 describe --status
