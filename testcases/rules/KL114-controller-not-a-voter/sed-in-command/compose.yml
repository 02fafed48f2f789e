services:
  kafka:
    image: apache/kafka:3.8.1
    command:
      - bash
      - -c
      - |
        sed -i "s|^node.id=.*|node.id=2|" /opt/kafka/config/kraft/server.properties
        sed -i "s|^controller.quorum.voters=.*|controller.quorum.voters=1@localhost:9093|" /opt/kafka/config/kraft/server.properties
        sed -i "s|^log.dirs=.*|log.dirs=/var/lib/kafka/data|" /opt/kafka/config/kraft/server.properties
        /opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c /opt/kafka/config/kraft/server.properties
        /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/kraft/server.properties
