#!/bin/sh
! docker exec bus /opt/kafka/bin/kafka-topics.sh --bootstrap-server bus:9094 --list
