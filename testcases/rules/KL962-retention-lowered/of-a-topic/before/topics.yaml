apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: invoices
  labels:
    strimzi.io/cluster: ledger
spec:
  partitions: 6
  config:
    retention.ms: 2592000000
