#!/bin/sh
kafka-topics.sh --bootstrap-server log1:9092 --create --topic clicks --replication-factor 2
kafka-topics.sh --bootstrap-server log1:9092 --create --topic views --replication-factor 2
kafka-topics.sh --bootstrap-server log1:9092 --create --topic visits --replication-factor 2
kafka-topics.sh --bootstrap-server log1:9092 --create --topic audit --replication-factor 2 --config min.insync.replicas=2
