services:
  broker:
    image: quay.io/strimzi/kafka:0.45.0-kafka-3.9.0
    command: [sh, -c, "bin/kafka-storage.sh format --ignore-formatted -t PBTPMw0hQIWPG4fSF1Xi7A -c config/kraft/server.properties && bin/kafka-server-start.sh config/kraft/server.properties --override advertised.listeners=PLAINTEXT://broker:9092"]
    environment: {LOG_DIR: /tmp/logs}
    user: root
    volumes: ["events:/var/lib/kafka"]
volumes: {events: {}}
