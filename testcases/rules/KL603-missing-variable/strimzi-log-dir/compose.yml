services:
  kafka:
    image: quay.io/strimzi/kafka:0.45.0-kafka-3.9.0
    command: ["sh", "-c", "bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qg -c config/kraft/server.properties && bin/kafka-server-start.sh config/kraft/server.properties"]
