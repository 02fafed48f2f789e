apiVersion: v1
kind: Service
metadata:
  name: log-0
  namespace: shop
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: log-0
  ports:
    - {name: broker, port: 9092}
    - {name: controller, port: 9093}
---
apiVersion: v1
kind: Service
metadata:
  name: log-1
  namespace: shop
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: log-1
  ports:
    - {name: broker, port: 9092}
    - {name: controller, port: 9093}
---
apiVersion: v1
kind: Service
metadata:
  name: log-2
  namespace: shop
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: log-2
  ports:
    - {name: broker, port: 9092}
    - {name: controller, port: 9093}
---
apiVersion: v1
kind: Service
metadata:
  name: log
  namespace: shop
spec:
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
      securityContext: {fsGroup: 1000}
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: KAFKA_NODE_ID
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - {name: CLUSTER_ID, value: MkU3OEVBNTcwNTJENDM2Qg}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@log-0.shop.svc:9093,1@log-1.shop.svc:9093,2@log-2.shop.svc:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD_NAME).shop.svc:9092"}
            - {name: KAFKA_LOG_DIRS, value: /store/kafka}
          readinessProbe:
            tcpSocket: {port: 9092}
          volumeMounts:
            - {name: store, mountPath: /store}
  volumeClaimTemplates:
    - metadata: {name: store}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
