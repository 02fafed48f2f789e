#!/bin/sh
minikube start
kubectl apply -f kafka.yaml
