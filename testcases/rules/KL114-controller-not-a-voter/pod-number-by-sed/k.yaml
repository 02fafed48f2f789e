apiVersion: v1
kind: Service
metadata: {name: kafka}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: kafka}
  ports: [{name: broker, port: 9092}, {name: controller, port: 9093}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: kafka
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      securityContext: {fsGroup: 1000}
      containers:
        - name: kafka
          image: apache/kafka:3.8.1
          command:
            - bash
            - -c
            - |
              sed -i "s|^node.id=.*|node.id=${HOSTNAME##*-}|" /opt/kafka/config/kraft/server.properties
              sed -i "s|^controller.quorum.voters=.*|controller.quorum.voters=1@kafka-0.kafka:9093,2@kafka-1.kafka:9093,3@kafka-2.kafka:9093|" /opt/kafka/config/kraft/server.properties
              sed -i "s|^advertised.listeners=.*|advertised.listeners=PLAINTEXT://${HOSTNAME}.kafka:9092|" /opt/kafka/config/kraft/server.properties
              sed -i "s|^log.dirs=.*|log.dirs=/var/lib/kafka/data/log|" /opt/kafka/config/kraft/server.properties
              sed -i "s|^offsets.topic.replication.factor=.*|offsets.topic.replication.factor=3|" /opt/kafka/config/kraft/server.properties
              sed -i "s|^transaction.state.log.replication.factor=.*|transaction.state.log.replication.factor=3|" /opt/kafka/config/kraft/server.properties
              sed -i "s|^transaction.state.log.min.isr=.*|transaction.state.log.min.isr=2|" /opt/kafka/config/kraft/server.properties
              /opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c /opt/kafka/config/kraft/server.properties
              /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/kraft/server.properties
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka/data}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
