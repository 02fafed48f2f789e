apiVersion: batch/v1
kind: Job
metadata: {name: topics}
spec:
  template:
    spec:
      containers:
        - name: topics
          image: apache/kafka:4.1.0
          command: [/bin/sh, -c, "/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --create --topic job --partitions 1 --replication-factor 3"]
