resources: [k.yaml]
