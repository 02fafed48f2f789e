FROM eclipse-temurin:17-jre
ARG KAFKA_VERSION=3.9.0
RUN curl -fsSL https://archive.apache.org/dist/kafka/${KAFKA_VERSION}/kafka_2.13-${KAFKA_VERSION}.tgz | tar -xz -C /opt && mv /opt/kafka_2.13-${KAFKA_VERSION} /opt/kafka
COPY start.sh /
CMD ["/start.sh"]
