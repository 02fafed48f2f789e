apiVersion: v1
kind: ConfigMap
{% if live %}
data: {topic: kafka-events}
{% endif %}
