#!/bin/sh
kubectl exec log -- kafka-topics --bootstrap-server localhost:9092 --list
