#!/bin/sh
kubectl apply -f shop.yaml
kubectl expose deployment bus --name events --port 9092
