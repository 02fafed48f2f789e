apiVersion: v1
kind: Pod
metadata: {name: bus}
spec:
  containers:
    - name: kafka
      env:
        - {name: KAFKA_NUM_PARTITIONS, value: "6"}
