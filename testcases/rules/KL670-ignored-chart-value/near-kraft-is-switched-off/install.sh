#!/bin/sh
helm install orders bitnami/kafka --version 22.1.1 -f values.yaml
