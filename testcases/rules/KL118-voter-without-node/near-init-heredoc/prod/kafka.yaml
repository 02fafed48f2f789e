apiVersion: v1
kind: Service
metadata: {name: peers}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: bus}
  ports: [{name: b, port: 9092}, {name: c, port: 9093}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus}
spec:
  serviceName: peers
  selector: {matchLabels: {app: bus}}
  template:
    metadata: {labels: {app: bus}}
    spec:
      initContainers:
      - name: format
        image: apache/kafka:3.9.1
        command:
        - sh
        - -c
        - |
          cat > /tmp/f.properties <<EOF
          process.roles=broker,controller
          node.id=${HOSTNAME##*-}
          controller.quorum.voters=0@bus-0.peers.default.svc.cluster.local:9093
          controller.listener.names=CONTROLLER
          listeners=PLAINTEXT://:9092,CONTROLLER://:9093
          log.dirs=/var/lib/kafka/data
          EOF
          /opt/kafka/bin/kafka-storage.sh format -g -t q1Sh-9_ISia_zwGINzRvyQ -c /tmp/f.properties
      containers:
      - name: kafka
        image: apache/kafka:3.9.1
        ports: [{name: quorum, containerPort: 9093}]
        env:
        - {name: CLUSTER_ID, value: "q1Sh-9_ISia_zwGINzRvyQ"}
        - {name: KAFKA_NODE_ID, value: "0"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@bus-0.peers.default.svc.cluster.local:9093"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://bus-0.peers:9092"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
        - {name: KAFKA_LOG_DIRS, value: "/var/lib/kafka/data"}
