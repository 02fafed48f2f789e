apiVersion: v1
kind: ConfigMap
metadata: {name: tuning}
data:
  KAFKA_NUM_PARTITIONS: 3
