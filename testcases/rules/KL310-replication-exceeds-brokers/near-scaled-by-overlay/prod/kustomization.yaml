resources: [../base]
replicas: [{name: kafka, count: 3}]
patches: [{path: p.yaml}]
