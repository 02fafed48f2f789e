apiVersion: v1
kind: Service
metadata: {name: live-bus}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: live-bus}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: live-bus}
spec:
  serviceName: live-bus
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: live-bus}}
  template:
    metadata: {labels: {app: live-bus}}
    spec:
      enableServiceLinks: false
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: KAFKA_NODE_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
            - {name: CLUSTER_ID, value: q7RtWm2xSYuJ9dKcPz4aLg}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD).live-bus:9092"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@bus-0.bus:9093,1@bus-1.bus:9093,2@bus-2.bus:9093"}
