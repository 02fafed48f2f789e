apiVersion: v1
kind: Pod
metadata: {name: oak}
spec:
  volumes: [{name: files, configMap: {name: oak}}]
  containers:
    - name: oak
      image: confluentinc/cp-kafka:8.0.0
      volumeMounts:
        - name: files
          subPath: server.properties
          mountPath: /etc/kafka/server.properties
      env:
        - {name: CLUSTER_ID, value: "Mx4tG0nVQ7e2rWb9ZyHcuA"}
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://localhost:9092"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
