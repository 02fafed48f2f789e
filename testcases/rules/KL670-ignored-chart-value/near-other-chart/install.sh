#!/bin/sh
helm upgrade --install kafka oci://registry-1.docker.io/bitnamicharts/kafka --version 32.4.3 -n streams -f values.yaml
helm repo add acme https://charts.example.org
helm install other acme/kafka --version 32.4.3 --set replicaCount=1
