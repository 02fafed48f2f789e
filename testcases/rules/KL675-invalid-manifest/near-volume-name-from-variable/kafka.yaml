apiVersion: v1
kind: Service
metadata: {name: kafka}
spec:
  selector: {app: kafka}
  ports:
    - {name: clients, port: 9092}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  KAFKA_NODE_ID: "1"
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
  KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kafka}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: kafka}
  template:
    metadata:
      labels: {app: kafka}
    spec:
      enableServiceLinks: false
      securityContext: {fsGroup: 1000}
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          ports:
            - {name: clients, containerPort: 9092}
            - {name: controller, containerPort: 9093}
          envFrom: [{configMapRef: {name: settings}}]
          env:
            - {name: KAFKA_LOG_DIRS, value: /data/log}
          volumeMounts:
            - {name: data, mountPath: /data}
      volumes:
        - name: ${VOLUME}
          persistentVolumeClaim: {claimName: kafka-data}
