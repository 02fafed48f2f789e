services:
  kafka:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  topics:
    image: confluentinc/cp-kafka:8.0.0
    command: "bash -c -a 'cub kafka-ready -b kafka:9092 1 60 && kafka-topics --bootstrap-server kafka:9092 --list'"
    environment: {KAFKA_BROKER_ID: ignored, KAFKA_ADVERTISED_LISTENERS: ignored}
  copies:
    image: apache/kafka:4.1.0
    command: /opt/kafka/bin/connect-mirror-maker.sh /etc/mm2.properties
    environment: {KAFKA_NODE_ID: none}
  shell:
    image: apache/kafka:4.1.0
    command: bash
    tty: true
    environment: {KAFKA_NODE_ID: none}
  waits:
    image: apache/kafka:4.1.0
    entrypoint: [sleep, infinity]
    environment: {KAFKA_NODE_ID: none}
  setup:
    image: apache/kafka:4.1.0
    command: /scripts/setup.sh
    volumes: ["./setup.sh:/scripts/setup.sh:ro"]
    environment: {KAFKA_NODE_ID: none}
