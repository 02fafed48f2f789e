FROM eclipse-temurin:21-jre
ADD https://example.org/kafka_2.13-4.1.1.tgz /tmp/kafka.tgz
RUN mkdir /kafka && tar -xf /tmp/kafka.tgz --strip-components 1 -C /kafka
COPY mq.properties boot /app/
CMD ["bash", "/app/boot"]
