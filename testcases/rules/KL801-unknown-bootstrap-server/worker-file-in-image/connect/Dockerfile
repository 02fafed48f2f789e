FROM apache/kafka:4.0.0
COPY worker.properties /etc/worker.properties
ENTRYPOINT ["/opt/kafka/bin/connect-standalone.sh", "/etc/worker.properties"]
