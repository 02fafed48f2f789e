FROM eclipse-temurin:21-jre
RUN curl -fsS https://downloads.example.org/kafka/4.1.0/kafka_2.13-4.1.0.tgz | tar xz -C /opt
COPY broker.properties /etc/kafka/
COPY start.sh /
ENTRYPOINT ["/start.sh"]
