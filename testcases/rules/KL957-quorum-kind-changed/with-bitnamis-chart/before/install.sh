#!/bin/sh
helm upgrade --install orders oci://registry-1.docker.io/bitnamicharts/kafka --version 31.5.0 -n sales -f values.yaml
