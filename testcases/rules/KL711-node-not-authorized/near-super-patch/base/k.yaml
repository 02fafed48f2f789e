apiVersion: v1
kind: Service
metadata: {name: kafka}
spec:
  clusterIP: None
  selector: {app: kafka}
  ports: [{name: a, port: 9092}, {name: b, port: 9093}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: kafka
  template:
    metadata: {labels: {app: kafka}}
    spec:
      containers:
      - name: kafka
        image: apache/kafka:3.9.1
        env:
        - name: KAFKA_NODE_ID
          value: '1'
        - name: KAFKA_PROCESS_ROLES
          value: 'broker,controller'
        - name: KAFKA_LISTENERS
          value: 'IN://:9092,CONTROLLER://:9093'
        - name: KAFKA_ADVERTISED_LISTENERS
          value: 'IN://kafka:9092'
        - name: KAFKA_CONTROLLER_LISTENER_NAMES
          value: 'CONTROLLER'
        - name: KAFKA_INTER_BROKER_LISTENER_NAME
          value: 'IN'
        - name: KAFKA_CONTROLLER_QUORUM_VOTERS
          value: '1@kafka:9093'
        - name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR
          value: '1'
        - name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR
          value: '1'
        - name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR
          value: '1'
        - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
          value: 'IN:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT'
        - name: KAFKA_SASL_ENABLED_MECHANISMS
          value: 'PLAIN'
        - name: KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL
          value: 'PLAIN'
        - name: KAFKA_LISTENER_NAME_IN_PLAIN_SASL_JAAS_CONFIG
          value: 'org.apache.kafka.common.security.plain.PlainLoginModule required username="ann" password="tulip42" user_ann="tulip42";'
        - name: KAFKA_AUTHORIZER_CLASS_NAME
          value: 'org.apache.kafka.metadata.authorizer.StandardAuthorizer'
        - name: KAFKA_SUPER_USERS
          value: 'User:ann'
