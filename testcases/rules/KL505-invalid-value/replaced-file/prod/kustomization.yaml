resources: [../base]
configMapGenerator:
  - name: site
    behavior: merge
    files: [server.properties]
