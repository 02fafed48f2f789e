apiVersion: v1
kind: Service
metadata:
  name: ${PEERS}
spec:
  clusterIP: None
  selector:
    app: kafka
  ports:
  - name: k
    port: 9092
  - name: c
    port: 9093
  publishNotReadyAddresses: true
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka
spec:
  serviceName: ${PEERS}
  replicas: 3
  selector:
    matchLabels:
      app: kafka
  template:
    metadata:
      labels:
        app: kafka
    spec:
      securityContext:
        fsGroup: 1000
      containers:
      - name: kafka
        image: apache/kafka:3.9.1
        ports:
        - name: k
          containerPort: 9092
        - name: c
          containerPort: 9093
        env:
        - name: POD
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: KAFKA_NUM_PARTITIONS
          value: '3'
        volumeMounts:
        - name: data
          mountPath: /var/lib/kafka/data
        - name: cfg
          mountPath: /mnt/shared/config
      volumes:
      - name: cfg
        emptyDir: {}
      - name: tpl
        configMap:
          name: tpl
      initContainers:
      - name: cfg
        image: busybox:1.36
        command:
        - sh
        - -c
        - nslookup ${PEERS}; sed "s/ORDINAL/${HOSTNAME##*-}/g" /tpl/server.properties > /cfg/server.properties
        volumeMounts:
        - name: cfg
          mountPath: /cfg
        - name: tpl
          mountPath: /tpl
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
  podManagementPolicy: Parallel
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: tpl
data:
  server.properties: |
    node.id=ORDINAL
    process.roles=broker,controller
    listeners=INTERNAL://:9092,CONTROLLER://:9093
    advertised.listeners=INTERNAL://kafka-ORDINAL.${PEERS}:9092
    listener.security.protocol.map=INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    controller.listener.names=CONTROLLER
    controller.quorum.voters=0@kafka-0.${PEERS}:9093,1@kafka-1.${PEERS}:9093,2@kafka-2.${PEERS}:9093
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
    log.dirs=/var/lib/kafka/data/log
