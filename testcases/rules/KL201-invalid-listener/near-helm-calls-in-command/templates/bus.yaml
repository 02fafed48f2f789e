apiVersion: v1
kind: Pod
metadata:
  name: bus
spec:
  containers:
    - name: bus
      image: apache/kafka:4.0.0
      command:
        - sh
        - -c
        - |
          cat > /tmp/s.properties <<EOF
          process.roles=broker,controller
          node.id=3
          controller.quorum.voters={{ include "v" . }}
          controller.listener.names=CONTROLLER
          listeners={{ include "l" . }}
          log.dirs=/var/lib/kafka/data
          offsets.topic.replication.factor=1
          EOF
          /opt/kafka/bin/kafka-storage.sh format -g -t {{ include "id" . }} -c /tmp/s.properties
          /opt/kafka/bin/kafka-server-start.sh /tmp/s.properties
