FROM eclipse-temurin:21-jre
RUN curl -fsS https://archive.apache.org/dist/kafka/4.1.0/kafka_2.13-4.1.0.tgz | tar xz -C /srv --strip-components=1
WORKDIR /srv
COPY *.sh /usr/local/bin/
ENTRYPOINT ["start.sh"]
CMD ["node.properties"]
