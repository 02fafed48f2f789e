- hosts: kafka
  tasks:
    - name: Start Kafka
      community.docker.docker_container:
        name: kafka
        image: confluentinc/cp-kafka:7.9.0
        ports: ["9092:9092", "9093:9093"]
        volumes: ["/srv/kafka:/var/lib/kafka/data"]
        env:
          CLUSTER_ID: "{{ cluster_id }}"
          KAFKA_NODE_ID: "{{ node_id }}"
          KAFKA_PROCESS_ROLES: broker,controller
          KAFKA_CONTROLLER_QUORUM_VOTERS: "{% for h in groups.kafka %}{{ loop.index }}@{{ h }}:9093{{ '' if loop.last else ',' }}{% endfor %}"
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
          KAFKA_DEFAULT_REPLICATION_FACTOR: "3"
          KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://{{ ansible_fqdn }}:9092"
