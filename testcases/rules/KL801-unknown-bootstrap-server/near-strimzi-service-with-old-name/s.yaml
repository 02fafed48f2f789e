apiVersion: v1
kind: Service
metadata:
  name: old-kafka-bootstrap
  namespace: kafka
spec:
  type: ExternalName
  externalName: events-kafka-bootstrap.kafka.svc.cluster.local
