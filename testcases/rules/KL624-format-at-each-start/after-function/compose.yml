services:
  kafka:
    image: apache/kafka:3.9.0
    restart: always
    command: [bash, -c, "log() { echo hi; }; /opt/kafka/bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c /c/server.properties && /opt/kafka/bin/kafka-server-start.sh /c/server.properties"]
    volumes: [".:/c","d:/var/lib/kafka"]
volumes: {d: {}}
