resources: [../prod]
