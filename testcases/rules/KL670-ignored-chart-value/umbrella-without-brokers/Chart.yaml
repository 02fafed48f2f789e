apiVersion: v2
name: shop
version: 0.1.0
dependencies:
  - name: kafka
    alias: events
    version: 32.4.3
    repository: https://charts.bitnami.com/bitnami
    condition: events.enabled
