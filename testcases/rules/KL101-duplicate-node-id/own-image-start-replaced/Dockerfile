FROM apache/kafka:4.1.0
ADD https://files.example.org/configure /etc/kafka/docker/configure
