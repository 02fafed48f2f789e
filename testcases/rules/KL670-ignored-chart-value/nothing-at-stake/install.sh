#!/bin/sh
helm install bus oci://registry-1.docker.io/bitnamicharts/kafka --version 27.1.0 -f values.yaml
