apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  template:
    spec:
      containers:
      - name: kafka
        env: [{name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "0@kafka-0.kafka-hl:9093,1@kafka-1.kafka-hl:9093,2@kafka-2.kafka-hl:9093"}]
