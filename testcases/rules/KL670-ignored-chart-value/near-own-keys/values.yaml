image:
  repository: bitnamilegacy/kafka
shared: &labels
  resource: events
controller:
  podLabels: *labels
