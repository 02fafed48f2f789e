helm install log bitnami/kafka --version 32.4.3 -n shop -f values.yaml
