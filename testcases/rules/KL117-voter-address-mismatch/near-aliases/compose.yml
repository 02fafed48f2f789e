services:
  ctl1:
    image: apache/kafka:3.9.1
    container_name: kafka-ctl-1
    networks: [kraft]
    environment:
      CLUSTER_ID: 4hJ3Vt0wQKOa5pZ1yq9rGg
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-ctl-1:9093,2@ctl.alias:9093,3@172.30.0.13:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CONTROLLER://:9093
  ctl2:
    image: apache/kafka:3.9.1
    networks:
      kraft:
        aliases: [ctl.alias]
    environment:
      CLUSTER_ID: 4hJ3Vt0wQKOa5pZ1yq9rGg
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-ctl-1:9093,2@ctl.alias:9093,3@172.30.0.13:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CONTROLLER://:9093
  ctl3:
    image: apache/kafka:3.9.1
    networks:
      kraft:
        ipv4_address: 172.30.0.13
    environment:
      CLUSTER_ID: 4hJ3Vt0wQKOa5pZ1yq9rGg
      KAFKA_NODE_ID: 3
      KAFKA_PROCESS_ROLES: controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-ctl-1:9093,2@ctl.alias:9093,3@172.30.0.13:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CONTROLLER://:9093
networks:
  kraft:
    ipam:
      config:
        - subnet: 172.30.0.0/24
