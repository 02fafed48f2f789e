apiVersion: v2
name: shop
version: 1.0.0
dependencies:
  - name: kafka
    version: 29.3.7
