#!/bin/sh
helm install events bitnami/kafka --version 32.4.0 -f values.yaml
