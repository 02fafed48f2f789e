image:
  repository: bitnamilegacy/kafka
externalAccess:
  enabled: true
  controller:
    service:
      type: NodePort
      domain: events.example.org
      nodePorts: [31090, 31091]
