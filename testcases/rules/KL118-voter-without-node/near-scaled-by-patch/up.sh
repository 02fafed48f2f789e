#!/bin/sh
kubectl apply -f kafka.yaml
kubectl -n obs patch statefulset bus -p '{"spec":{"replicas":3}}'
