apiVersion: v1
kind: Service
metadata: {name: ledger}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: ledger}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ledger-nodes
spec:
  replicas: 1
  serviceName: ledger
  selector:
    matchLabels: {app: ledger}
  template:
    metadata:
      labels: {app: ledger}
    spec:
      securityContext: {fsGroup: 1000}
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env:
            - {name: CLUSTER_ID, value: "Mx4tG0nVQ7e2rWb9ZyHcuA"}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_NODE_ID, value: "1"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@ledger-nodes-0.ledger:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_LOG_DIRS, value: "/var/lib/kafka/data/logs"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://ledger-nodes-0.ledger:9092"}
          volumeMounts:
            - {name: disk, mountPath: /var/lib/kafka/data}
  volumeClaimTemplates:
    - metadata: {name: disk}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 50Gi}
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}
