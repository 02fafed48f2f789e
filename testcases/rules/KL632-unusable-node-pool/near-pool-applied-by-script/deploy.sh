#!/bin/sh
kubectl apply -k kafka
kubectl apply \
  -f kafka/pools/
