apiVersion: v1
kind: Service
metadata:
  name: log
  namespace: shop
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: log
  ports:
    - {name: broker, port: 9092}
    - {name: controller, port: 9093}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: log
  namespace: shop
spec:
  serviceName: log
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: log}
  template:
    metadata:
      labels: {app: log}
    spec:
      securityContext: {fsGroup: 1001}
      containers:
        - name: kafka
          image: bitnamilegacy/kafka:4.0.0
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: KAFKA_NODE_ID_COMMAND, value: "echo ${HOSTNAME##*-}"}
            - {name: KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3"}
            - {name: KAFKA_CFG_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "3"}
            - {name: KAFKA_CLUSTER_ID, value: MkU3OEVBNTcwNTJENDM2Qg}
            - {name: KAFKA_CFG_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CFG_CONTROLLER_QUORUM_VOTERS, value: "0@log-0.log.shop.svc:9093,1@log-1.log.shop.svc:9093,2@log-2.log.shop.svc:9093"}
            - {name: KAFKA_CFG_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_CFG_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD_NAME).log.shop.svc:9092"}
            - {name: KAFKA_CFG_LOG_DIRS, value: /store/kafka}
          readinessProbe:
            tcpSocket: {port: 9092}
          volumeMounts:
            - {name: store, mountPath: /store}
  volumeClaimTemplates:
    - metadata: {name: store}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
