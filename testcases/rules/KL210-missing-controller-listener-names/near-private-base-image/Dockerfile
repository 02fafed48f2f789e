FROM registry.example.org/base/java:21
ADD kafka_2.13-4.1.0.tgz /opt/
WORKDIR /app
COPY bus.properties .
COPY serve.sh .
CMD ["sh", "./serve.sh"]
