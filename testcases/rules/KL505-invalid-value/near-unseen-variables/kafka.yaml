apiVersion: v1
kind: Pod
metadata: {name: bus}
spec:
  containers:
    - name: kafka
      image: apache/kafka:4.1.0
      command: [/opt/kafka/bin/kafka-server-start.sh, /opt/kafka/config/server.properties]
      args: [--override, "process.roles=broker,controller", --override, "num.io.threads=$(THREADS)"]
      envFrom: [{configMapRef: {name: site}}]
      env:
        - {name: TZ, value: "UTC"}
