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
    log.dirs=/srv/bus
    offsets.topic.replication.factor=1
