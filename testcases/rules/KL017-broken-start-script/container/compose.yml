services:
  kafka:
    image: quay.io/strimzi/kafka:latest-kafka-4.0.0
    command: sh -c "bin/kafka-storage.sh format --standalone -t MkU3OEVBNTcwNTJENDM2Qg -c config/server.properties && bin/kafka-server-start.sh -daemon config/server.properties"
    environment:
      LOG_DIR: /tmp/logs
