---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kafka
spec:
  selector:
    matchLabels: {app: kafka}
  template:
    metadata:
      labels: {app: kafka}
    spec:
      enableServiceLinks: false
      containers:
        - name: kafka
          image: apache/kafka:4.0.0
          env:
            - {name: CLUSTER_ID, value: "q7RtWm2xSYuJ9dKcPz4aLg"}
            - {name: KAFKA_NODE_ID, value: "1"}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
---
apiVersion: v1
kind: Service
metadata:
  name: kafka
spec:
  selector: {app: kafka}
  ports: [{port: 9092}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kafka-connect
spec:
  selector:
    matchLabels: {app: kafka-connect}
  template:
    metadata:
      labels: {app: kafka-connect}
    spec:
      enableServiceLinks: false
      containers:
        - name: kafka-connect
          image: quay.io/debezium/connect:3.0
          env:
            - {name: BOOTSTRAP_SERVERS, value: "kafka:9092"}
            - {name: GROUP_ID, value: "1"}
            - {name: CONFIG_STORAGE_TOPIC, value: "c"}
            - {name: OFFSET_STORAGE_TOPIC, value: "o"}
            - {name: STATUS_STORAGE_TOPIC, value: "s"}
---
apiVersion: v1
kind: Service
metadata:
  name: kafka-connect
spec:
  selector: {app: kafka-connect}
  ports: [{port: 8083}]
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata:
  name: pipes
  namespace: default
  annotations: {strimzi.io/use-connector-resources: "true"}
spec:
  replicas: 1
  bootstrapServers: kafka:9092
  config:
    config.storage.replication.factor: -1
    offset.storage.replication.factor: -1
    status.storage.replication.factor: -1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ui
spec:
  selector:
    matchLabels: {app: ui}
  template:
    metadata:
      labels: {app: ui}
    spec:
      enableServiceLinks: false
      containers:
        - name: ui
          image: provectuslabs/kafka-ui:v0.7.2
          env:
            - {name: KAFKA_CLUSTERS_0_NAME, value: "l"}
            - {name: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS, value: "kafka:9092"}
            - {name: KAFKA_CLUSTERS_0_KAFKACONNECT_0_NAME, value: "a"}
            - {name: KAFKA_CLUSTERS_0_KAFKACONNECT_0_ADDRESS, value: "http://kafka-connect:8083"}
            - {name: KAFKA_CLUSTERS_0_KAFKACONNECT_1_NAME, value: "b"}
            - {name: KAFKA_CLUSTERS_0_KAFKACONNECT_1_ADDRESS, value: "http://pipes-connect-api:8083"}
