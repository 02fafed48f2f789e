#!/bin/sh
kubectl exec kafka-0 -- kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders --replication-factor 3
