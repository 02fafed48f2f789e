FROM eclipse-temurin:21-jre
ADD kafka_2.13-4.1.0.tgz /opt/
WORKDIR /app
COPY bus.properties .
COPY serve.sh .
CMD ["sh", "./serve.sh"]
