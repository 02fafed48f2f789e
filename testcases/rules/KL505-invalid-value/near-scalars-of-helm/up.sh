#!/bin/sh
helm install log bitnami/kafka --version 32.4.3 -f values.yaml
