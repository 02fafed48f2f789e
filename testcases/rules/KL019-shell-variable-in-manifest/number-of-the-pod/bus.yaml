apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bus
spec:
  serviceName: bus
  replicas: 3
  podManagementPolicy: Parallel
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.0.0
          env:
            - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
            - { name: KAFKA_NODE_ID, value: "${HOSTNAME##*-}" }
            - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@bus-0.bus:9093,1@bus-1.bus:9093,2@bus-2.bus:9093" }
            - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER }
            - { name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093" }
