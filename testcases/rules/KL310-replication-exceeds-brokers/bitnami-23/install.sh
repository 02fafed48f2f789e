#!/bin/sh
helm upgrade --install bus bitnami/kafka --version 23.0.7 --namespace shop -f values.yaml
