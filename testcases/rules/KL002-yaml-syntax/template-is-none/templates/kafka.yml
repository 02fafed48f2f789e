{{- if .Values.kafka }}
services:
	kafka: {{ .Values.image }}
{{- end }}
