apiVersion: v1
kind: Pod
metadata: {name: bus}
spec:
  containers:
    - name: kafka
      image: apache/kafka:4.1.0
      env:
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_NUM_PARTITIONS, value: per-site}
