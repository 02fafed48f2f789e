apiVersion: v2
name: shop
version: 1.0.0
dependencies:
  - {name: kafka, version: 32.4.3, repository: "oci://registry-1.docker.io/bitnamicharts"}
