apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus, namespace: shop}
spec:
  serviceName: bus-pods
  replicas: 3
  podManagementPolicy: Parallel
  template:
    metadata:
      labels: {app: bus}
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          command:
            - bash
            - -c
            - |
              export KAFKA_NODE_ID=${HOSTNAME##*-}
              exec /etc/kafka/docker/run
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: CLUSTER_ID, value: q7RtWm2xSYuJ9dKcPz4aLg}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@bus-0.bus-pods.shop.svc:9093,1@bus-1.bus-pods.shop.svc:9093,2@bus-2.bus-pods.shop.svc:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD_NAME):9092"}
---
apiVersion: v1
kind: Service
metadata: {name: bus-pods, namespace: shop}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: bus}
---
apiVersion: v1
kind: Service
metadata: {name: brokers, namespace: shop}
spec:
  selector: {app: bus}
  ports: [{port: 9092, targetPort: 9092}]
