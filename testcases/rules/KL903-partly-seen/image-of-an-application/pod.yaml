apiVersion: v1
kind: Pod
metadata:
  name: billing
spec:
  containers:
    - name: billing
      image: billing:1.0
      env:
        - name: KAFKA_BOOTSTRAP_SERVERS
          value: kafka.example.net:9092
