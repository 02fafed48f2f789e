services:
  bus:
    environment:
      KAFKA_NUM_PARTITIONS: 2
  ui:
    environment:
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: bus:9092
