kafka:
  clusters:
    - name: local
      bootstrapServers: bus:19092
