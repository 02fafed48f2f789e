apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus, namespace: shop}
spec:
  serviceName: bus-pods
  replicas: 3
  volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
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
          volumeMounts: [{name: d, mountPath: /data}]
          env:
            - {name: KAFKA_LOG_DIRS, value: /data/a}
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: CLUSTER_ID, value: a7RtWm2xSYuJ9dKcPz4aLg}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@bus-0.bus-pods:9093,1@bus-1.bus-pods:9093,2@bus-2.bus-pods:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD_NAME).bus-pods:9092"}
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
