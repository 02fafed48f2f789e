apiVersion: v1
kind: Secret
metadata:
  name: jaas
stringData:
  jaas.conf: |
    KafkaServer {
      org.apache.kafka.common.security.plain.PlainLoginModule required
      username="admin"
      password="t8Rw2LqZ"
      user_admin="t8Rw2LqZ"
    };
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
        - { name: jaas, secret: { secretName: jaas } }
      containers:
        - name: main
          image: apache/kafka:4.1.0
          volumeMounts:
            - { name: jaas, mountPath: /etc/kafka/jaas.conf, subPath: jaas.conf }
          env:
            - { name: KAFKA_NODE_ID, value: "1" }
            - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
            - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093" }
            - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER" }
            - { name: KAFKA_LISTENERS, value: "SASL_PLAINTEXT://:9092,CONTROLLER://:9093" }
            - { name: KAFKA_ADVERTISED_LISTENERS, value: "SASL_PLAINTEXT://bus:9092" }
            - { name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1" }
            - { name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1" }
            - { name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1" }
            - { name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT" }
            - { name: KAFKA_INTER_BROKER_LISTENER_NAME, value: "SASL_PLAINTEXT" }
            - { name: KAFKA_SASL_ENABLED_MECHANISMS, value: "PLAIN" }
            - { name: KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL, value: "PLAIN" }
            - { name: KAFKA_OPTS, value: "-Djava.security.auth.login.config=/etc/kafka/jaas.conf" }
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
