FROM eclipse-temurin:17-jre
RUN curl -fsSL https://archive.apache.org/dist/kafka/3.8.1/kafka_2.13-3.8.1.tgz | tar xz -C /opt && mv /opt/kafka_2.13-3.8.1 /opt/kafka
COPY entrypoint.sh /
ENTRYPOINT ["/entrypoint.sh"]
