apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
spec:
  serviceName: kafka
  replicas: 3
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          command: ["sh", "-c", "export KAFKA_NODE_ID=${HOSTNAME##*-}; exec /etc/kafka/docker/run"]
          env:
            - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
            - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093" }
            - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER }
            - { name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093" }
            - { name: CLUSTER_ID, value: 5PIb5PKGQ6qHRoTCa4T8Ag }
          ports:
            - { name: clients, containerPort: 9092 }
          readinessProbe: { tcpSocket: { port: clients } }
