services:
  log:
    image: apache/kafka:4.1.0
    env_file: kafka.env
