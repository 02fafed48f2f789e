services:
  ksql:
    image: confluentinc/cp-ksqldb-server:7.9.0
    environment:
      KSQL_BOOTSTRAP_SERVERS: pkc-a1b2c.eu-west-1.aws.confluent.cloud:9092
      KSQL_SECURITY_PROTOCOL: SASL_SSL
      KSQL_SASL_MECHANISM: PLAIN
      KSQL_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required username="KEY1" password="Wren-4-field";
      KSQL_OPTS: -Dksql.internal.topic.replicas=3
