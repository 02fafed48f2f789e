apiVersion: v1
kind: ConfigMap
metadata:
  name: bus
data:
  server.properties: |
    process.roles=broker,controller
    node.id=3
    controller.quorum.voters={{ range $i := until 3 }}{{ if $i }},{{ end }}{{ $i }}@bus-{{ $i }}:6093{{ end }}
    controller.listener.names=CONTROLLER
    listeners={{ template "bus.ports" . }}
    log.dirs=/var/lib/kafka/data
    offsets.topic.replication.factor=1
---
apiVersion: v1
kind: Pod
metadata:
  name: bus
spec:
  containers:
    - name: bus
      image: apache/kafka:4.0.0
      volumeMounts:
        - {name: settings, mountPath: /mnt/shared/config}
  volumes:
    - name: settings
      configMap: {name: bus}
