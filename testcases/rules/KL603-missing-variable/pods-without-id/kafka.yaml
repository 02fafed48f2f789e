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
      enableServiceLinks: false
      containers:
        - name: kafka
          image: bitnamilegacy/kafka:3.7.1
          command:
            - bash
            - -ec
            - |
              export ORDINAL=${HOSTNAME##*-}
              exec /opt/bitnami/scripts/kafka/entrypoint.sh /opt/bitnami/scripts/kafka/run.sh
          env:
            - {name: KAFKA_KRAFT_CLUSTER_ID, value: q7RtWm2xSYuJ9dKcPz4aLg}
            - {name: KAFKA_CFG_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CFG_CONTROLLER_QUORUM_VOTERS, value: "0@bus-0.bus:9093,1@bus-1.bus:9093,2@bus-2.bus:9093"}
            - {name: KAFKA_CFG_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_CFG_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
---
apiVersion: v1
kind: Service
metadata:
  name: bus
spec:
  clusterIP: None
  publishNotReadyAddresses: true
