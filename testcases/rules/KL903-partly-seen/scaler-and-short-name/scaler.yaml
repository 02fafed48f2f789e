apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: sorter, namespace: depot}
spec:
  scaleTargetRef: {name: sorter}
  triggers:
    - type: kafka
      metadata:
        bootstrapServers: mq.depot.svc:9092
        consumerGroup: sorter
