#!/bin/sh
helm upgrade --install orders bitnami/kafka --version 32.4.3 -n orders -f values.yaml
