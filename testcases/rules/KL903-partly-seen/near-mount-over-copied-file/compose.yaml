services:
  events:
    build: .
    ports: ["19092:19092"]
    volumes:
      - ./etc:/app/etc
    command:
      - sh
      - -c
      - |
        /opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c /app/etc/server.properties
        exec /opt/kafka/bin/kafka-server-start.sh /app/etc/server.properties
