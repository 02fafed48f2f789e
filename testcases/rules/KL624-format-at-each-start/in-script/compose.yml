services:
  kafka:
    build: .
    volumes: ["data:/var/lib/kafka/data"]
volumes:
  data:
