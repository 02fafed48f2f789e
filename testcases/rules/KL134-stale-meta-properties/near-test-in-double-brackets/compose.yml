services:
  bus:
    image: apache/kafka:4.1.0
    command: /start.sh
    volumes: ["./start.sh:/start.sh", "./server.properties:/server.properties", "./data:/data"]
