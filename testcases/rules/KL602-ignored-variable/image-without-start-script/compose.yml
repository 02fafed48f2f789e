services:
  bus:
    image: quay.io/strimzi/kafka:0.38.0-kafka-3.6.0
    command: [sh, -c, bin/kafka-server-start.sh config/server.properties --override zookeeper.connect=zk.example.net:2181]
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092
      LOG_DIR: /tmp/logs
