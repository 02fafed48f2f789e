services:
  bus:
    image: apache/kafka:4.0.0
    entrypoint: [bash, -c]
    command:
      - |
        cat > /tmp/server.properties <<EOF
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@localhost:9093
        controller.listener.names=CONTROLLER
        listeners=PLAINTEXT://:9092,CONTROLLER://:9093
        advertised.listeners=PLAINTEXT://0.0.0.0:9092
        log.dirs=/var/lib/kafka/data
        offsets.topic.replication.factor=1
        EOF
        sed -i "s/0.0.0.0/$$HOSTNAME/" /tmp/server.properties
        /opt/kafka/bin/kafka-storage.sh format -g -t Kx1nJpTgKc5dZrWm0bYQ8w -c /tmp/server.properties
        exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
