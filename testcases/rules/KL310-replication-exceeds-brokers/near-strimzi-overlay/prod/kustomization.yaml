resources: [../base]
patches: [{path: kafka.yaml}, {path: pool.yaml}]
