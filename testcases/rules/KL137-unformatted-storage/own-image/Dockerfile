FROM eclipse-temurin:21-jre
RUN curl -fsSL https://archive.apache.org/dist/kafka/3.9.1/kafka_2.13-3.9.1.tgz | tar xz -C /srv && mv /srv/kafka_2.13-3.9.1 /srv/kafka
COPY server.properties /srv/kafka/config/server.properties
CMD ["/srv/kafka/bin/kafka-server-start.sh", "/srv/kafka/config/server.properties"]
