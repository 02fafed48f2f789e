apiVersion: v1
kind: Service
metadata:
  name: bus-hl
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: bus
  ports:
    - { name: p9092, port: 9092 }
    - { name: p9093, port: 9093 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bus
spec:
  serviceName: bus-hl
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: bus
  template:
    metadata:
      labels:
        app: bus
    spec:
      containers:
        - name: main
          image: apache/kafka:4.1.0
          command: [sh, -c, "export KAFKA_NODE_ID=${HOSTNAME##*-}; exec /etc/kafka/docker/run"]
          env:
            - { name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}} }
            - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
            - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@bus-0.bus-hl:9093,1@bus-1.bus-hl:9093,2@bus-2.bus-hl:9093" }
            - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER" }
            - { name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093" }
            - { name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD_NAME).bus-hl:19092" }
            - { name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1" }
            - { name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1" }
            - { name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1" }
            - { name: CLUSTER_ID, value: "MkU3OEVBNTcwNTJENDM2Qk" }
        - name: envoy
          image: envoyproxy/envoy:v1.30
          ports: [{containerPort: 19092}]
