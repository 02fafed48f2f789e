export KAFKA_LISTENER_NAME_IN_PLAIN_SASL_JAAS_CONFIG='org.apache.kafka.common.security.plain.PlainLoginModule required username="ann" password="tulip42" user_ann="tulip42";'
