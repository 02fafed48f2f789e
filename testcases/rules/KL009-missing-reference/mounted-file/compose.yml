services:
  kafka:
    image: apache/kafka:4.0.0
    command: /opt/kafka/bin/kafka-server-start.sh /cfg/server.properties
    volumes:
      - ./server.properties:/cfg/server.properties
