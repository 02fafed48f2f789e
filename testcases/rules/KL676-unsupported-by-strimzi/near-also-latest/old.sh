#!/bin/sh
helm install strimzi strimzi/strimzi-kafka-operator --version 0.40.0
