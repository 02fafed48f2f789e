FROM eclipse-temurin:21-jre
RUN curl https://example.com/kafka_2.13-4.1.0.tgz | tar xz --strip-components=1 -C /usr
COPY server.properties start.sh /app/
CMD ["/app/start.sh"]
