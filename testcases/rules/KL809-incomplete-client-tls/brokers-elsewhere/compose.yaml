services:
  schemas:
    image: confluentinc/cp-schema-registry:7.9.0
    volumes: [/srv/tls:/tls]
    environment:
      SCHEMA_REGISTRY_HOST_NAME: schemas
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: bus.example.net:9093
      SCHEMA_REGISTRY_KAFKASTORE_SECURITY_PROTOCOL: SSL
      SCHEMA_REGISTRY_KAFKASTORE_SSL_KEYSTORE_LOCATION: /tls/schemas.jks
