FROM node:22
ARG LIBRDKAFKA_VERSION
COPY dist/kafka-viewer /app
