image:
  repository: bitnamilegacy/kafka
{% if large %}
broker:
  replicaCount: 6
{% endif %}
