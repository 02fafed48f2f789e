- community.docker.docker_container:
    name: kafka
    image: apache/kafka:4.0.0
    ports: ["9092:9092"]
    env:
      KAFKA_NODE_ID: "{{ number }}"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:{{ quorum_port }}"
      KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://{{ ansible_host }}:9092"
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: "{{ voters }}"
