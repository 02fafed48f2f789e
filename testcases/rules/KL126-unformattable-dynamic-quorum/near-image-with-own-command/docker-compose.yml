services:
  kafka:
    image: apache/kafka:4.1.0
    volumes:
      - ./server.properties:/conf/server.properties
    command: sh -c '/opt/kafka/bin/kafka-storage.sh format -g -s -t Jw1VvHcIRz-lwnPSJmuXaQ -c /conf/server.properties && exec /opt/kafka/bin/kafka-server-start.sh /conf/server.properties'
