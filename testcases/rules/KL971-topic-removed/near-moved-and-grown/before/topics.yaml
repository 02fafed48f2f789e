apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: invoices
  labels:
    strimzi.io/cluster: ledger
spec:
  partitions: 6
