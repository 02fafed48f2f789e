namespace: db
resources: [p.yaml]
