apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  template:
    spec:
      containers:
      - name: kafka
        env:
        - {name: KAFKA_SUPER_USERS, value: "User:ann;User:ANONYMOUS"}
