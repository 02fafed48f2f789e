apiVersion: v1
kind: Pod
{{ include "kafka.pod" . }}
