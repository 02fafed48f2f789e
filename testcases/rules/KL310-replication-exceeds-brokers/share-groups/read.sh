#!/bin/sh
kafka-console-share-consumer.sh --bootstrap-server localhost:9092 --topic jobs
