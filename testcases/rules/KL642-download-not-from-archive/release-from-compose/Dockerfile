FROM eclipse-temurin:21
ARG KAFKA_VERSION=4.3.1
RUN curl -O https://downloads.apache.org/kafka/${KAFKA_VERSION}/kafka_2.13-${KAFKA_VERSION}.tgz
