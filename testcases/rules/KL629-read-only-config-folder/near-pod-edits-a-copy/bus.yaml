apiVersion: v1
kind: Service
metadata:
  name: bus
spec:
  selector:
    app: bus
  ports:
    - { name: p9092, port: 9092 }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: bus
data:
  server.properties: |
    process.roles=broker,controller
    node.id=1
    controller.quorum.voters=1@localhost:9093
    controller.listener.names=CONTROLLER
    listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
    log.dirs=/var/lib/kafka/data
    offsets.topic.replication.factor=1
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bus
spec:
  selector:
    matchLabels:
      app: bus
  template:
    metadata:
      labels:
        app: bus
    spec:
      volumes:
        - name: config
          configMap: { name: bus }
      containers:
        - name: main
          image: apache/kafka:4.1.0
          command:
            - sh
            - -ec
            - |
              cp /config/server.properties /tmp/server.properties
              sed -i "s/^broker.rack=.*/broker.rack=$RACK/" /tmp/server.properties
              /opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t Xq3vR8mTQ0aLw5nYc2HdZg -c /tmp/server.properties
              exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
          volumeMounts:
            - { name: config, mountPath: /config }
