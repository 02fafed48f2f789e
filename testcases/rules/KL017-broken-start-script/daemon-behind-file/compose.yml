services:
  kafka:
    image: apache/kafka:4.1.0
    command: /opt/kafka/bin/kafka-server-start.sh /etc/server.properties -daemon
    volumes:
      - ./server.properties:/etc/server.properties
