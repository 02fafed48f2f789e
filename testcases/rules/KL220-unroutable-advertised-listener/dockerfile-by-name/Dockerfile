FROM eclipse-temurin:21-jre
RUN curl -fsSL https://archive.apache.org/dist/kafka/4.1.0/kafka_2.13-4.1.0.tgz | tar xz -C /opt && mv /opt/kafka_2.13-4.1.0 /opt/kafka
RUN sed -i "s|^advertised.listeners=.*|advertised.listeners=PLAINTEXT://0.0.0.0:9092|" /opt/kafka/config/server.properties
CMD /opt/kafka/bin/kafka-storage.sh format -g --standalone -t q7RtWm2xSYuJ9dKcPz4aLg -c /opt/kafka/config/server.properties \
  && /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties
