helm upgrade --install shop bitnami/kafka --version 32.4.3 -f values.yaml
