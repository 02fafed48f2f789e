#!/bin/sh
helm upgrade --install orders oci://registry-1.docker.io/bitnamicharts/kafka --version 32.4.3 -n sales -f values.yaml
