#!/bin/bash
helm install bus confluentinc/cp-helm-charts -f values.yaml
