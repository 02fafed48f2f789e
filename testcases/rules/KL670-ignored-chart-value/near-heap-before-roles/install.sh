#!/bin/sh
helm install orders bitnami/kafka --version 23.0.7 -f values.yaml
