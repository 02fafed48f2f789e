#!/bin/sh
helm install orders bitnami/kafka --version 25.1.0 -f values.yaml
