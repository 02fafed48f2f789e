FROM confluentinc/cp-kafka:7.9.0
COPY server.properties /etc/kafka/server.properties
