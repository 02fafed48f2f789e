#!/bin/sh
kubectl apply -f kafka.yaml
kubectl scale statefulset/bus --replicas 3
