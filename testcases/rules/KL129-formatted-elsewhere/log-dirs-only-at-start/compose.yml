services:
  kafka:
    image: apache/kafka:3.8.1
    command:
      - bash
      - -c
      - |
        /opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c /opt/kafka/config/kraft/server.properties
        /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/kraft/server.properties --override log.dirs=/var/lib/kafka/data
