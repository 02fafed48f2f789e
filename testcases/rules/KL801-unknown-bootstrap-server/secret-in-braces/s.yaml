{kind: Secret, apiVersion: v1, metadata: {name: s},
 stringData: {KAFKA_BROKERS: "bus:9099",
  DB_LOGIN: tulip42}}
