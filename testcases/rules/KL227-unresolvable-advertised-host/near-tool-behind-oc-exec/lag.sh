#!/bin/sh
oc exec deploy/bus -- bin/kafka-consumer-groups.sh --bootstrap-server localhost:9092 --list
