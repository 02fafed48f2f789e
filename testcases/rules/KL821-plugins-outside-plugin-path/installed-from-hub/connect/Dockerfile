FROM confluentinc/cp-kafka-connect:7.9.0
RUN confluent-hub install --no-prompt confluentinc/kafka-connect-jdbc:10.8.0
