apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: invoices
  annotations: {strimzi.io/managed: "false"}
  labels:
    strimzi.io/cluster: ledger
spec:
  partitions: 6
