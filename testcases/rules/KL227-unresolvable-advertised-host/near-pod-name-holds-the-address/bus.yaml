apiVersion: v1
kind: Service
metadata:
  name: bus
spec:
  clusterIP: None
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
  serviceName: bus
  replicas: 3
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
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: KAFKA_NODE_ID, valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-number']" } } }
            - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
            - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@bus-0.bus:9093,1@bus-1.bus:9093,2@bus-2.bus:9093" }
            - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER" }
            - { name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093" }
            - { name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD_NAME):9092" }
            - { name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3" }
            - { name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "3" }
            - { name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "2" }
