FROM eclipse-temurin:21-jre
RUN curl -fsSL https://archive.apache.org/dist/kafka/4.1.0/kafka_2.13-4.1.0.tgz | tar xz -C /opt && mv /opt/kafka_2.13-4.1.0 /opt/kafka
COPY server.properties /opt/kafka/config/
COPY start.sh /
CMD ["/start.sh"]
