services:
  one:
    image: confluentinc/cp-ksqldb-server:7.7.1
    environment:
      KSQL_BOOTSTRAP_SERVERS: kafka.shop.example:9092
      KSQL_LISTENERS: http://0.0.0.0:8088
      KSQL_KSQL_ADVERTISED_LISTENER: http://one:8088
  two:
    image: confluentinc/cp-ksqldb-server:7.7.1
    environment:
      KSQL_BOOTSTRAP_SERVERS: kafka.shop.example:9092
      KSQL_LISTENERS: http://0.0.0.0:8088
      KSQL_KSQL_ADVERTISED_LISTENER: http://two:8088
