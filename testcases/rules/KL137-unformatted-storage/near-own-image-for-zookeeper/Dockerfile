FROM eclipse-temurin:17-jre
RUN curl -fsSL https://archive.apache.org/dist/kafka/3.6.1/kafka_2.13-3.6.1.tgz | tar xz -C /opt && mv /opt/kafka_2.13-3.6.1 /opt/kafka
CMD ["/opt/kafka/bin/kafka-server-start.sh", "/opt/kafka/config/server.properties"]
