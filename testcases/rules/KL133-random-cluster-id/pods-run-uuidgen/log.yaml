apiVersion: v1
kind: Service
metadata: {name: peers, namespace: shop}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: log}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: log, namespace: shop}
spec:
  serviceName: peers
  replicas: 3
  selector: {matchLabels: {app: log}}
  volumeClaimTemplates:
    - metadata: {name: disk}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
  template:
    metadata: {labels: {app: log}}
    spec:
      securityContext: {fsGroup: 1000}
      containers:
        - name: main
          image: registry.example.com/apache/kafka:4.1.0
          command:
            - bash
            - -c
            - |
              export CLUSTER_ID=$(uuidgen --random | cut -c1-22)
              exec /etc/kafka/docker/run
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: "metadata.name"}}}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@log-0.peers:9093,1@log-1.peers:9093,2@log-2.peers:9093"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://$(POD).peers:9092"}
            - {name: KAFKA_LOG_DIRS, value: "/disk/log"}
            - {name: KAFKA_NODE_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
          volumeMounts: [{name: disk, mountPath: /disk}]
