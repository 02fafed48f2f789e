apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  name: "kafka"
spec:
  podManagementPolicy: Parallel
  serviceName: kafka
  replicas: 3
  selector:
    matchLabels:
      app: "kafka"
  template:
    metadata:
      labels:
        app: "kafka"
    spec:
      enableServiceLinks: false
      containers:
        - name: "kafka"
          image: "confluentinc/cp-kafka:7.8.0"
          env:
            - name: "KAFKA_PROCESS_ROLES"
              value: "broker,controller"
            - name: "KAFKA_NODE_ID"
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - name: "KAFKA_CONTROLLER_QUORUM_VOTERS"
              value: "0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093"
            - name: "KAFKA_CONTROLLER_LISTENER_NAMES"
              value: "CONTROLLER"
            - name: "KAFKA_LISTENERS"
              value: "INTERNAL://:9092,CONTROLLER://:9093"
            - name: "KAFKA_ADVERTISED_LISTENERS"
              value: "INTERNAL://:9092"
            - name: "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP"
              value: "INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT,EXTERNAL:PLAINTEXT"
            - name: "KAFKA_INTER_BROKER_LISTENER_NAME"
              value: "INTERNAL"
            - name: "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR"
              value: "1"
            - name: "KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR"
              value: "1"
            - name: "KAFKA_TRANSACTION_STATE_LOG_MIN_ISR"
              value: "1"
            - name: "CLUSTER_ID"
              value: "MkU3OEVBNTcwNTJENDM2Qk"
          readinessProbe:
            tcpSocket:
              port: 9092
