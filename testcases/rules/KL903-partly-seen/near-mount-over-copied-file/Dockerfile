FROM apache/kafka:4.1.0
COPY generated.properties /app/etc/server.properties
