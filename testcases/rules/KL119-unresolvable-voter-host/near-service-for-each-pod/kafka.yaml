apiVersion: v1
kind: Service
metadata: {name: kafka-headless}
spec:
  clusterIP: None
  selector: {app: kafka}
  ports: [{name: client, port: 9092}, {name: controller, port: 9093}]
---
apiVersion: v1
kind: Service
metadata: {name: kafka-0}
spec:
  selector: {statefulset.kubernetes.io/pod-name: kafka-0}
  publishNotReadyAddresses: true
  ports: [{name: client, port: 9092}, {name: controller, port: 9093}]
---
apiVersion: v1
kind: Service
metadata: {name: kafka-1}
spec:
  selector: {statefulset.kubernetes.io/pod-name: kafka-1}
  publishNotReadyAddresses: true
  ports: [{name: client, port: 9092}, {name: controller, port: 9093}]
---
apiVersion: v1
kind: Service
metadata: {name: kafka-2}
spec:
  selector: {statefulset.kubernetes.io/pod-name: kafka-2}
  publishNotReadyAddresses: true
  ports: [{name: client, port: 9092}, {name: controller, port: 9093}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: kafka-headless
  replicas: 3
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      securityContext: {fsGroup: 1000}
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          command: ["sh", "-c", "export KAFKA_NODE_ID=${HOSTNAME##*-} KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://$HOSTNAME:9092; exec /etc/kafka/docker/run"]
          ports: [{containerPort: 9092}, {containerPort: 9093}]
          env:
            - {name: CLUSTER_ID, value: MkU3OEVBNTcwNTJENDM2Qg}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@kafka-0:9093,1@kafka-1:9093,2@kafka-2:9093"}
            - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/log}
          volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
