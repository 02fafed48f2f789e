{{- if .Values.np }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
spec:
  podSelector: {matchLabels: {app: bus}}
  ingress:
    - from: [{podSelector: {matchLabels: {app: orders}}}]
      ports: [{port: 9092}]
{{- end }}
