apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus}
spec:
  serviceName: bus-pods
  selector:
    matchLabels: {app: bus}
  template:
    metadata:
      labels: {app: bus}
    spec:
      containers:
        - name: bus
          image: apache/kafka:4.1.0
          env:
            - {name: KAFKA_NODE_ID, value: "1"}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@bus-0.bus-pods:9193"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9192,CONTROLLER://:9193"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://bus-0.bus-pods:9192"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
