#!/bin/sh
helm install orders bitnami/kafka --version 22.1.0 -f values.yaml
