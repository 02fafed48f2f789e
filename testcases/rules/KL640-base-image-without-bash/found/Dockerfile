FROM eclipse-temurin:21-jre-alpine
ADD kafka_2.13-4.1.0.tgz /opt
WORKDIR /opt/kafka_2.13-4.1.0
COPY server.properties /etc/server.properties
RUN bin/kafka-storage.sh format -t t7Kq2mVbR0yXw4LzNc8dEg -c /etc/server.properties
CMD ["bin/kafka-server-start.sh", "/etc/server.properties"]
