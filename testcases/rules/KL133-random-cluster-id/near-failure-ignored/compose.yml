services:
  log:
    image: confluentinc/cp-kafka:7.9.0
    ports: ["9092:9092"]
    volumes: ["./server.properties:/conf/server.properties", "data:/var/lib/kafka/data"]
    command:
      - sh
      - -ec
      - |
        kafka-storage format -g -c /conf/server.properties -t "$$(kafka-storage random-uuid)" || true
        exec kafka-server-start /conf/server.properties
volumes:
  data:
