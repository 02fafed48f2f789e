#!/bin/sh
kustomize edit set replicas bus=3
kubectl apply -k .
