#!/bin/sh
helm install orders bitnami/kafka --version 26.4.0 -f values.yaml
