services:
  kafka:
    image: apache/kafka:4.1.1
    command:
      - sh
      - -c
      - >-
        /opt/kafka/bin/kafka-storage.sh format -t Mx4tG0nVQ7e2rWb9ZyHcuA -c /server.properties &&
        exec /opt/kafka/bin/kafka-server-start.sh /server.properties
    volumes:
      - ./server.properties:/server.properties
    restart: always
