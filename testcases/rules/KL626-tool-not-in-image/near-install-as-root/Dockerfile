FROM apache/kafka:4.1.0
USER root
RUN apk add --no-cache curl
USER appuser
