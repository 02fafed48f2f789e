services:
  bus:
    image: apache/kafka:4.1.0
    volumes: ["./tls:/tls"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,TLS://:9094,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092,TLS://bus:9094
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,TLS:SSL,CONTROLLER:PLAINTEXT
      KAFKA_SSL_KEYSTORE_LOCATION: /tls/bus.jks
      KAFKA_SSL_KEYSTORE_PASSWORD: changeit
      KAFKA_LISTENER_NAME_TLS_SSL_CLIENT_AUTH: required
  look:
    image: edenhill/kcat:1.7.1
    volumes: ["./tls:/tls"]
    command: -b bus:9094 -L -X security.protocol=SSL -X ssl.certificate.location=/tls/ann.pem -X ssl.key.location=/tls/ann.key
