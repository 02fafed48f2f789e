# Not rendered: {{ .Values.id }}
apiVersion: v1
kind: Service
metadata: {name: bus, namespace: shop}
spec:
  clusterIP: None
  selector: {app: bus}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus, namespace: shop}
spec:
  serviceName: bus
  replicas: 1
  template:
    metadata:
      labels: {app: bus}
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.0.0
          env:
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://bus:9092"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: bus}
spec:
  groups:
    - name: bus
      rules:
        - {alert: Down, expr: up == 0, annotations: {summary: "{{ $labels.pod }} is down"}}
