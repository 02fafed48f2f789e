clusters:
  - id: a
    name: a
    bootstrapServers: kafka:9092
    schemaRegistry:
      url: "${REGISTRY:-http://localhost:8081}"
