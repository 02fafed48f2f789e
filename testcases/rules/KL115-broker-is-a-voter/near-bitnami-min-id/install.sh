#!/bin/sh
helm upgrade --install bus bitnami/kafka --version 31.5.0 --namespace shop -f values.yaml
