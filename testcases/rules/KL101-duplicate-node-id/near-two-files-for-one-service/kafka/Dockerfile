FROM debian:12
COPY server.properties /etc/kafka/server.properties
CMD kafka-server-start /etc/kafka/server.properties
