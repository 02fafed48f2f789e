apiVersion: v1
kind: Service
metadata: {name: quorum}
spec: {clusterIP: None, selector: {app: quorum}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: quorum}
spec:
  selector: {matchLabels: {app: quorum}}
  template:
    metadata: {labels: {app: quorum}}
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          env:
            - {name: KAFKA_NODE_ID, value: "1"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@quorum:9093"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_LOG_DIRS, value: "/var/lib/kafka/data"}
            - {name: KAFKA_PROCESS_ROLES, value: "controller"}
            - {name: KAFKA_LISTENERS, value: "CONTROLLER://:9093"}
          volumeMounts:
            - {name: kafka-data, mountPath: /var/lib/kafka/data, subPath: data}
      securityContext: {fsGroup: 1000}
      volumes:
        - {name: kafka-data, persistentVolumeClaim: {claimName: quorum-data}}
  strategy: {type: Recreate}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: quorum-data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}
