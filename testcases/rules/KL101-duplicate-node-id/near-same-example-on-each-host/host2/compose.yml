services:
  log:
    image: apache/kafka:4.1.0
    network_mode: host
    env_file: kafka.env
