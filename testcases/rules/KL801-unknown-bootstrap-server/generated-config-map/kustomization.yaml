namespace: shop
resources: [shop.yaml]
configMapGenerator:
  - name: settings
    literals:
      - SERVERS="bus:29092"
