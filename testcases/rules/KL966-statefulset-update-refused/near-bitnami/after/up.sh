helm upgrade --install depot bitnami/kafka --version 32.4.3 -f values.yaml
