services:
  bus:
    image: apache/kafka:3.9.1
    ports: ["19092:19092"]
    volumes: ["./bus.properties:/etc/kafka/docker/server.properties"]
