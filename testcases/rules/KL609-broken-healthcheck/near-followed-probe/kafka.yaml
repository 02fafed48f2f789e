apiVersion: v1
kind: Service
metadata: {name: events}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: events}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: events}
spec:
  serviceName: events
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: events}}
  template:
    metadata: {labels: {app: events}}
    spec:
      enableServiceLinks: false
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env:
            - name: KAFKA_NODE_ID
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://events-$(KAFKA_NODE_ID).events:9092"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - name: KAFKA_CONTROLLER_QUORUM_VOTERS
              value: 0@events-0.events:9093,1@events-1.events:9093,2@events-2.events:9093
            - {name: KAFKA_LOG_DIRS, value: "/var/lib/kafka/data"}
          livenessProbe:
            tcpSocket: {port: 9092}
