apiVersion: apps/v1
kind: Deployment
metadata: {name: oak}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: oak}
  template:
    metadata:
      labels: {app: oak}
    spec:
      containers:
        - name: oak
          image: confluentinc/cp-kafka:7.9.0
          env:
            - {name: KAFKA_NODE_ID, value: '1'}
            - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '1@localhost:9093'}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: 'CONTROLLER'}
            - {name: KAFKA_LISTENERS, value: 'PLAINTEXT://:9092,CONTROLLER://:9093'}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: 'PLAINTEXT://kafka:9092'}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: '1'}
            - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: '1'}
            - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: '1'}
            - {name: CLUSTER_ID, value: 'dGhyZWUtb2Frcy1pbi1vbg'}
