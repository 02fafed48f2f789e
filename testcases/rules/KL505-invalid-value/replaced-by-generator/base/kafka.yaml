apiVersion: v1
kind: Pod
metadata: {name: bus}
spec:
  containers:
    - name: kafka
      image: apache/kafka:4.1.0
      env:
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
      envFrom: [{configMapRef: {name: site}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: site}
data:
  KAFKA_NUM_PARTITIONS: per-site
