apiVersion: v1
kind: Service
metadata: {name: bus}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: bus}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: bus}
data:
  server.properties: |
    process.roles=broker,controller
    controller.quorum.voters=1@bus-0.bus:9093,2@bus-1.bus:9093,3@bus-2.bus:9093
    controller.listener.names=CONTROLLER
    listeners=PLAINTEXT://:9092,CONTROLLER://:9093
    log.dirs=/tmp/kafka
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
      initContainers:
        - name: settings
          image: busybox:1.37
          command:
            - sh
            - -c
            - |
              cp /common/server.properties /own/server.properties
              echo "node.id=${HOSTNAME##*-}" >> /own/server.properties
              echo "advertised.listeners=PLAINTEXT://$HOSTNAME.bus:9092" >> /own/server.properties
          volumeMounts: [{name: common, mountPath: /common}, {name: own, mountPath: /own}]
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          command:
            - sh
            - -c
            - |
              /opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t q7RtWm2xSYuJ9dKcPz4aLg -c /own/server.properties
              exec /opt/kafka/bin/kafka-server-start.sh /own/server.properties
          volumeMounts: [{name: own, mountPath: /own}]
      volumes: [{name: common, configMap: {name: bus}}, {name: own, emptyDir: {}}]
