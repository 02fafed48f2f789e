kafka:
  clusters:
    - name: shop
      bootstrapServers: kafka:9092
      properties:
        security.protocl: PLAINTEXT
        metadata.broker.list: kafka:9092
