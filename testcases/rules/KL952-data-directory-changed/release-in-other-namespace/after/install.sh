#!/bin/sh
helm upgrade --install orders oci://registry-1.docker.io/bitnamicharts/kafka --version 32.4.3 -n billing -f values.yaml
