apiVersion: v1
kind: Service
metadata: {name: bus}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: bus}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus}
spec:
  serviceName: bus
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: bus}}
  template:
    metadata: {labels: {app: bus}}
    spec:
      enableServiceLinks: false
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          command:
            - bash
            - -c
            - |
              export KAFKA_NODE_ID=${POD##*-}
              VOTERS=""
              for i in $(seq 0 2); do
                [ -n "$VOTERS" ] && VOTERS="$VOTERS,"
                VOTERS="$VOTERS$i@bus-$i.bus:9093"
              done
              export KAFKA_CONTROLLER_QUORUM_VOTERS=$VOTERS
              exec /etc/kafka/docker/run
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: CLUSTER_ID, value: q7RtWm2xSYuJ9dKcPz4aLg}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD).bus:9092"}
