- hosts: kafka
  tasks:
    - community.docker.docker_container:
        name: kafka
        image: apache/kafka:4.1.0
        ports: ["9092:9092", "{{ quorum_port }}:9093"]
        volumes: [/srv/kafka:/var/lib/kafka/data]
        env:
          CLUSTER_ID: 4bWc0pXnQ2eLr7Jd1sYfTg
          KAFKA_NODE_ID: "{{ id }}"
          KAFKA_PROCESS_ROLES: broker,controller
          KAFKA_CONTROLLER_QUORUM_VOTERS: "{% for h in groups.kafka %}{{ hostvars[h].id }}@{{ hostvars[h].ansible_host }}:9093{{ ',' if not loop.last }}{% endfor %}"
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://{{ ansible_host }}:9092"
          KAFKA_LOG_DIRS: /var/lib/kafka/data
          KAFKA_DEFAULT_REPLICATION_FACTOR: "3"
          KAFKA_MIN_INSYNC_REPLICAS: "2"
