#!/bin/sh
helm upgrade --install kafka oci://registry-1.docker.io/bitnamicharts/kafka -n streams -f values.yaml
