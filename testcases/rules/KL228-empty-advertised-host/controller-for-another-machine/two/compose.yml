services:
  kafka:
    image: apache/kafka:4.1.1
    command:
      - sh
      - -c
      - >-
        /opt/kafka/bin/kafka-storage.sh format -g -t Mx4tG0nVQ7e2rWb9ZyHcuA -c /server.properties &&
        exec /opt/kafka/bin/kafka-server-start.sh /server.properties
    volumes:
      - ./server.properties:/server.properties
      - data:/var/lib/kafka/data
    ports: ["192.0.2.8:9092:9092"]
volumes:
  data:
