apiVersion: v1
kind: Service
metadata: {name: peers}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: bus}
  ports: [{name: b, port: 9092}, {name: c, port: 9093}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus}
spec:
  serviceName: peers
  selector: {matchLabels: {app: bus}}
  template:
    metadata: {labels: {app: bus}}
    spec:
      securityContext: {fsGroup: 1000}
      initContainers:
      - name: tidy
        image: busybox
        command: [sh, -c, "rm -rf /var/lib/kafka/data/lost+found"]
        volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
      containers:
      - name: kafka
        image: apache/kafka:3.9.1
        ports: [{name: quorum, containerPort: 9093}]
        env:
        - {name: CLUSTER_ID, value: "q1Sh-9_ISia_zwGINzRvyQ"}
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://bus-0.peers:9092"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
        - {name: KAFKA_LOG_DIRS, value: "/var/lib/kafka/data"}
        volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
