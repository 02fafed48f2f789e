apiVersion: v1
kind: PersistentVolume
metadata:
  name: archive
spec:
  storageClassName: standard
  claimRef: { namespace: default, name: archive }
  hostPath: { path: /srv/archive }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: bus
spec:
  storageClassName: standard
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bus
spec:
  selector:
    matchLabels:
      app: bus
  template:
    metadata:
      labels:
        app: bus
    spec:
      volumes:
        - { name: data, persistentVolumeClaim: { claimName: bus } }
      containers:
        - name: main
          image: apache/kafka:4.1.0
          volumeMounts:
            - { name: data, mountPath: /var/lib/kafka/data }
          env:
            - { name: KAFKA_NODE_ID, value: "1" }
            - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
            - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093" }
            - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER" }
            - { name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093" }
            - { name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://bus:9092" }
            - { name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1" }
            - { name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1" }
            - { name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1" }
            - { name: KAFKA_LOG_DIRS, value: "/var/lib/kafka/data" }
---
apiVersion: v1
kind: Service
metadata:
  name: bus
spec:
  selector:
    app: bus
  ports:
    - { name: p9092, port: 9092 }
