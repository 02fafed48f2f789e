#!/bin/bash
oc apply -f k.yaml
oc annotate kafkaconnect pipes strimzi.io/use-connector-resources=true
