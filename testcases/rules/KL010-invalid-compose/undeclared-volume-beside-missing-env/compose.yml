services:
  log1:
    image: apache/kafka:4.1.0
    env_file: .env.site
    environment:
      KAFKA_NODE_ID: 1
    volumes: ["one:/var/lib/kafka/data"]
  log2:
    image: apache/kafka:4.1.0
    env_file: .env.site
    environment:
      KAFKA_NODE_ID: 2
    volumes: ["tow:/var/lib/kafka/data"]
volumes:
  one:
  two:
