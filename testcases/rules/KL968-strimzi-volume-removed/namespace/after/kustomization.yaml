namespace: shop
resources: [kafka.yaml]
