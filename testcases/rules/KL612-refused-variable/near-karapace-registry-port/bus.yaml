apiVersion: v1
kind: Service
metadata: {name: bus}
spec:
  clusterIP: None
  selector: {app: bus}
  ports: [{name: a, port: 19092}, {name: b, port: 9092}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus}
spec:
  serviceName: bus
  selector: {matchLabels: {app: bus}}
  template:
    metadata: {labels: {app: bus}}
    spec:
      containers:
        - name: bus
          image: apache/kafka:3.9.1
          env:
            - {name: CLUSTER_ID, value: q1Sh-9_ISia_zwGINzRvyQ}
            - {name: KAFKA_NODE_ID, value: '7'}
            - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '7@localhost:9099'}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: 'CTL'}
            - {name: KAFKA_LISTENERS, value: 'IN://:19092,OUT://:9092,CTL://:9099'}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: 'IN://bus:19092,OUT://localhost:9092'}
            - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: 'IN:PLAINTEXT,OUT:PLAINTEXT,CTL:PLAINTEXT'}
            - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: 'IN'}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: '1'}
