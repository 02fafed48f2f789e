namespace: kafka
resources: [k.yaml]
