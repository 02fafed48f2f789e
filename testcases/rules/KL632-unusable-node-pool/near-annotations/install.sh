#!/bin/sh
helm install strimzi oci://quay.io/strimzi-helm/strimzi-kafka-operator --version 0.47.0
kubectl apply -f kafka.yaml
