kafka:
  brokers: ["kafka:9092"]
  schemaRegistry:
    enabled: true
    urls: ["http://registry:8081"]
