services:
  bus:
    image: apache/kafka:4.1.0
    command: [bash, -c, "umask 027 && cd /tmp && rm -f /tmp/ready && curl -sf http://vault && mkdir -p /tmp/dumps && cp /extra/*.jar /opt/kafka/libs/ && exec /etc/kafka/docker/run"]
    environment:
      CLUSTER_ID: Vw3c9LmQRZ2hXo5Tn8yKbA
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus:9193
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9192,CONTROLLER://:9193
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9192
