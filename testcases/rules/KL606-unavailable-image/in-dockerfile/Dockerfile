FROM apache/kafka:3.5.2
ENV TZ=UTC
