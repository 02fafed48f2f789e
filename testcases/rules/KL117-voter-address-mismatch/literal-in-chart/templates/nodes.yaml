apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
spec:
  template:
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.0.0
          env:
            - name: KAFKA_PROCESS_ROLES
              value: "broker,controller"
            - name: KAFKA_NODE_ID
              value: "{{ .Values.id }}"
            - name: KAFKA_CONTROLLER_QUORUM_VOTERS
              value: "1@{{ .Values.first }}:9093,2@{{ .Values.second }}:9093,3@{{ .Values.third }}:9093"
            - name: KAFKA_LISTENERS
              value: "DATA://:9092,QUORUM://:9094"
            - name: KAFKA_ADVERTISED_LISTENERS
              value: "DATA://{{ .Values.fqdn }}:9092"
            - name: KAFKA_CONTROLLER_LISTENER_NAMES
              value: "QUORUM"
            - name: KAFKA_INTER_BROKER_LISTENER_NAME
              value: "DATA"
