FROM eclipse-temurin:17-jre
RUN wget https://downloads.apache.org/kafka/3.6.2/kafka_2.13-3.6.2.tgz
