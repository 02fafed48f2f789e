services:
  kafka1:
    image: quay.io/strimzi/kafka:0.45.0-kafka-3.9.0
    environment:
      LOG_DIR: /tmp/logs
    volumes:
      - ./kafka1.properties:/conf/server.properties
      - data:/kafka/data
    command: >-
      sh -c "bin/kafka-storage.sh format --ignore-formatted -t $$(bin/kafka-storage.sh random-uuid) -c /conf/server.properties
      && bin/kafka-server-start.sh /conf/server.properties"
volumes:
  data:
