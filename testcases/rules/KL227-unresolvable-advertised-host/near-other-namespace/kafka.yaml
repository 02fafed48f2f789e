apiVersion: v1
kind: Service
metadata: {name: bus, namespace: data}
spec:
  selector: {app: bus}
  ports:
    - port: 9092
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: bus, namespace: data}
spec:
  replicas: 1
  selector:
    matchLabels: {app: bus}
  template:
    metadata:
      labels: {app: bus}
    spec:
      containers:
        - name: bus
          image: bitnamilegacy/kafka:3.7.1
          env:
            - name: KAFKA_KRAFT_CLUSTER_ID
              value: 'q1Sh-9_ISia_zwGINzRvyQ'
            - name: KAFKA_CFG_NODE_ID
              value: '1'
            - name: KAFKA_CFG_PROCESS_ROLES
              value: 'broker,controller'
            - name: KAFKA_CFG_CONTROLLER_QUORUM_VOTERS
              value: '1@localhost:9093'
            - name: KAFKA_CFG_CONTROLLER_LISTENER_NAMES
              value: 'CONTROLLER'
            - name: KAFKA_CFG_LISTENERS
              value: 'INSIDE://:9092,CONTROLLER://:9093'
            - name: KAFKA_CFG_ADVERTISED_LISTENERS
              value: 'INSIDE://bus.data.svc.cluster.local:9092'
            - name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP
              value: 'INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT'
            - name: KAFKA_CFG_INTER_BROKER_LISTENER_NAME
              value: 'INSIDE'
            - name: KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR
              value: '1'
            - name: KAFKA_CFG_TRANSACTION_STATE_LOG_REPLICATION_FACTOR
              value: '1'
            - name: KAFKA_CFG_TRANSACTION_STATE_LOG_MIN_ISR
              value: '1'
