include:
  - project: platform/ci
    file: kafka.yml
check:
  extends: .with-kafka
  inherit:
    variables: false
  services:
    - name: apache/kafka:4.0.0
      alias: bus
  variables:
    KAFKA_NUM_PARTITIONS: "2"
  script: [make]
