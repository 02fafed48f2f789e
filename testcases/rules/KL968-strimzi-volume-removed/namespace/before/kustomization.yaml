namespace: kafka
resources: [kafka.yaml]
