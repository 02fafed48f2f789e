FROM apache/kafka:4.1.0
RUN apk add --no-cache curl
