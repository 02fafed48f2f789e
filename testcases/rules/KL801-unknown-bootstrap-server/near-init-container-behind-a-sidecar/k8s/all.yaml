apiVersion: apps/v1
kind: Deployment
metadata:
  name: kafka
spec:
  replicas: 1
  selector:
    matchLabels:
      app: kafka
  template:
    metadata:
      labels:
        app: kafka
    spec:
      enableServiceLinks: false
      containers:
      - name: kafka
        image: confluentinc/cp-kafka:7.7.1
        env:
        - name: CLUSTER_ID
          value: q1Sh-9_ISia_zwGINzRvyQ
        - name: KAFKA_NODE_ID
          value: '1'
        - name: KAFKA_PROCESS_ROLES
          value: broker,controller
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: 1@localhost:9093
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: CONTROLLER
        - name: KAFKA_LISTENERS
          value: PLAINTEXT://:9092,CONTROLLER://:9093
        - name: KAFKA_ADVERTISED_LISTENERS
          value: PLAINTEXT://kafka:9092
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
        - name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR
          value: '1'
        - name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR
          value: '1'
        - name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR
          value: '1'
---
apiVersion: v1
kind: Service
metadata:
  name: kafka
spec:
  selector:
    app: kafka
  ports:
  - name: p9092
    port: 9092
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 1
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      enableServiceLinks: false
      initContainers:
      - name: proxy
        image: grepplabs/kafka-proxy:0.3.10
        restartPolicy: Always
        args:
        - server
        - --bootstrap-server-mapping=kafka:9092,127.0.0.1:19092
      - name: wait-for-kafka
        image: confluentinc/cp-kafka:7.7.1
        command:
        - sh
        - -c
        - until kafka-topics --bootstrap-server localhost:19092 --list; do sleep 2; done
      containers:
      - name: orders
        image: acme/orders:1
        env:
        - name: KAFKA_BOOTSTRAP_SERVERS
          value: localhost:19092
