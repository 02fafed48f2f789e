services:
  bus:
    image: apache/kafka:4.1.0
    ports:
      - "19092:9092"
    environment:
      KAFKA_NUM_PARTITIONS: 3
  ui:
    image: provectuslabs/kafka-ui:v0.7.2
    environment:
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: bus:9092
