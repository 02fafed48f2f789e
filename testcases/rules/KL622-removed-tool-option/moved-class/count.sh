#!/bin/sh
docker compose exec bus /opt/kafka/bin/kafka-run-class.sh kafka.tools.GetOffsetShell --bootstrap-server bus:9092 --topic orders
