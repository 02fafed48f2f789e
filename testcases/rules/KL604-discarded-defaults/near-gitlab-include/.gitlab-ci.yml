include: ci/bus.yml
check:
  services:
    - name: apache/kafka:4.0.0
      alias: bus
  variables:
    KAFKA_NUM_PARTITIONS: "2"
  script: [make]
