FROM eclipse-temurin:21-jre
RUN curl https://example.com/kafka_2.13-4.1.0.tgz | tar xz --strip-components=1 -C /usr
ARG NAME
ARG STORE_ID
COPY $NAME.properties /etc/server.properties
RUN kafka-storage.sh format -t $STORE_ID -c /etc/server.properties
CMD ["kafka-server-start.sh", "/etc/server.properties"]
