services:
  bus:
    image: acme/bus:4.1.0
    env_file: bus.env
    ports: ["9092:9092", "9093:9093"]
  shell:
    image: apache/kafka:4.1.0
    command: sleep infinity
    env_file: bus.env
  logs:
    image: acme/shipper:2
    env_file: bus.env
  metrics:
    image: acme/disk-exporter:1
    env_file: bus.env
