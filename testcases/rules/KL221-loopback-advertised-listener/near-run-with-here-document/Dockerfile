FROM eclipse-temurin:17-jre
ARG KAFKA_VERSION=3.9.0
RUN curl -fsSL https://archive.apache.org/dist/kafka/${KAFKA_VERSION}/kafka_2.13-${KAFKA_VERSION}.tgz | tar -xz -C /opt && mv /opt/kafka_2.13-${KAFKA_VERSION} /opt/kafka
RUN <<EOF
set -e
sed -i 's|^advertised.listeners=.*|advertised.listeners=PLAINTEXT://kafka:9092|' /opt/kafka/config/kraft/server.properties
EOF
CMD /opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t MkU3OEVBNTcwNTJENDM2Qk -c /opt/kafka/config/kraft/server.properties && /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/kraft/server.properties
