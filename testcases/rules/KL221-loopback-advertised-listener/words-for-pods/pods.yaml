apiVersion: v1
kind: Pod
metadata: {name: queue, labels: {app: queue}}
spec:
  containers:
    - name: queue
      image: apache/kafka-native:4.1.0
      env:
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://localhost:9092"}
        - {name: KAFKA_HEAP_OPTS, value: "-Xmx1g"}
        - {name: KAFKA_CREATE_TOPICS, value: "orders:1:1"}
---
apiVersion: v1
kind: Service
metadata: {name: queue}
spec:
  selector: {app: queue}
  ports: [{port: 9092}]
---
apiVersion: v1
kind: Pod
metadata: {name: registry, labels: {app: registry}}
spec:
  containers:
    - name: registry
      image: confluentinc/cp-schema-registry:7.9.0
      env:
        - {name: SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS, value: "queue:9092"}
---
apiVersion: v1
kind: Pod
metadata: {name: ui, labels: {app: ui}}
spec:
  containers:
    - name: ui
      image: obsidiandynamics/kafdrop:4.0.2
      env:
        - {name: KAFKA_BROKERCONNECT, value: "host.docker.internal:9092"}
---
apiVersion: v1
kind: Pod
metadata: {name: setup, labels: {app: setup}}
spec:
  containers:
    - name: setup
      image: apache/kafka:4.1.0
      command: [sleep, "9", "&&", echo, done]
