services:
  kafka:
    image: apache/kafka:4.0.0
    volumes: ["./server.properties:/conf/server.properties:ro"]
    command:
      - sh
      - -c
      - |
        cp /conf/server.properties /tmp/
        sed -i s/__ID__/1/ /tmp/server.properties
        /opt/kafka/bin/kafka-storage.sh format -g -t q7RtWm2xSYuJ9dKcPz4aLg -c /tmp/server.properties
        exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
