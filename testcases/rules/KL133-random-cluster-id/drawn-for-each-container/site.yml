- hosts: kafka
  tasks:
    - community.docker.docker_container:
        name: kafka
        image: apache/kafka:4.1.0
        network_mode: host
        env:
          CLUSTER_ID: "{{ 99999999 | random | to_uuid }}"
          KAFKA_NODE_ID: "{{ id }}"
          KAFKA_PROCESS_ROLES: broker,controller
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{{ inventory_hostname }}:9092
