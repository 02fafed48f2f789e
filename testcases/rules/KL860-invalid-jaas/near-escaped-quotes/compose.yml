services:
  connect:
    image: quay.io/debezium/connect:3.0
    environment:
      - BOOTSTRAP_SERVERS=broker.example.org:9092
      - GROUP_ID=w
      - CONFIG_STORAGE_TOPIC=c
      - OFFSET_STORAGE_TOPIC=o
      - STATUS_STORAGE_TOPIC=s
      - CONNECT_SECURITY_PROTOCOL=SASL_PLAINTEXT
      - CONNECT_SASL_MECHANISM=PLAIN
      - CONNECT_SASL_JAAS_CONFIG=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"ann\" password=\"pear\";
      - CONNECT_PRODUCER_SECURITY_PROTOCOL=SASL_PLAINTEXT
      - CONNECT_PRODUCER_SASL_MECHANISM=PLAIN
      - CONNECT_PRODUCER_SASL_JAAS_CONFIG=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"ann\" password=\"pear\";
      - CONNECT_CONSUMER_SECURITY_PROTOCOL=SASL_PLAINTEXT
      - CONNECT_CONSUMER_SASL_MECHANISM=PLAIN
      - CONNECT_CONSUMER_SASL_JAAS_CONFIG=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"ann\" password=\"pear\";
