services:
  events:
    image: apache/kafka:4.1.0
    ports: ["19092:19092"]
    volumes:
      - ./app:/app
      - ./etc:/app/etc
    command:
      - sh
      - -c
      - |
        /opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c /app/etc/server.properties
        exec /opt/kafka/bin/kafka-server-start.sh /app/etc/server.properties
