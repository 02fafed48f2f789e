#!/bin/sh
helm install events bitnami/kafka --version 31.5.0 -f values.yaml
