#!/bin/sh
helm upgrade --install kafka oci://registry-1.docker.io/bitnamicharts/kafka --version 30.1.8 --set kraft.enabled=false,controller.replicaCount=0 -n streams -f values.yaml
