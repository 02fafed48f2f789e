apiVersion: apps/v1
kind: Deployment
metadata:
  name: bus
spec:
  replicas: 1
  selector:
    matchLabels:
      app: bus
  template:
    metadata:
      labels:
        app: bus
    spec:
      enableServiceLinks: false
      containers:
      - name: bus
        image: confluentinc/cp-kafka:7.8.1
        env:
        - name: CLUSTER_ID
          value: q1Sh-9_ISia_zwGINzRvyQ
        - name: KAFKA_NODE_ID
          value: '7'
        - name: KAFKA_PROCESS_ROLES
          value: broker,controller
        - name: KAFKA_LISTENERS
          value: PLAINTEXT://:9192,CONTROLLER://:9193
        - name: KAFKA_ADVERTISED_LISTENERS
          value: PLAINTEXT://bus:9192
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: CONTROLLER
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: 7@localhost:9193
        - name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR
          value: '1'
        - name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR
          value: '1'
