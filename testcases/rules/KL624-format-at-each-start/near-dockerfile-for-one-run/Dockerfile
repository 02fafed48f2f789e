FROM eclipse-temurin:17
RUN curl -s https://archive.apache.org/dist/kafka/3.9.1/kafka_2.13-3.9.1.tgz | tar xz -C /opt && mv /opt/kafka_2.13-3.9.1 /opt/kafka
COPY server.properties /opt/kafka/config/server.properties
CMD /opt/kafka/bin/kafka-storage.sh format -t MkU3OEVBNTcwNTJENDM2Qk -c /opt/kafka/config/server.properties && /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties
