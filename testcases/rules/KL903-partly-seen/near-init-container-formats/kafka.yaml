apiVersion: v1
kind: Service
metadata: {name: elm}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: elm}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: elm}
spec:
  serviceName: elm
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: elm}
  template:
    metadata:
      labels: {app: elm}
    spec:
      securityContext: {fsGroup: 1000}
      initContainers:
        - name: prepare
          image: apache/kafka:4.1.0
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          command:
            - bash
            - -c
            - |
              cat >/tmp/disk.properties <<END
              node.id=${POD##*-}
              process.roles=broker,controller
              controller.quorum.voters=0@elm-0.elm:9093,1@elm-1.elm:9093,2@elm-2.elm:9093
              controller.listener.names=CONTROLLER
              listeners=PLAINTEXT://:9092,CONTROLLER://:9093
              advertised.listeners=PLAINTEXT://$POD.elm:9092
              log.dirs=/data/kafka
              END
              /opt/kafka/bin/kafka-storage.sh format -g -t dGhyZWUtb2Frcy1pbi1vbg -c /tmp/disk.properties
          volumeMounts:
            - {name: data, mountPath: /data}
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          command: [bash, -c, 'KAFKA_NODE_ID=${POD##*-} exec /etc/kafka/docker/run']
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: CLUSTER_ID, value: dGhyZWUtb2Frcy1pbi1vbg}
            - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '0@elm-0.elm:9093,1@elm-1.elm:9093,2@elm-2.elm:9093'}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENERS, value: 'PLAINTEXT://:9092,CONTROLLER://:9093'}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: 'PLAINTEXT://$(POD).elm:9092'}
            - {name: KAFKA_LOG_DIRS, value: /data/kafka}
          volumeMounts:
            - {name: data, mountPath: /data}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
