#!/bin/sh
helm install strimzi strimzi/strimzi-kafka-operator --version 0.42.0
