FROM apache/kafka:4.0.0
COPY worker.properties /etc/worker.properties
RUN sed -i s/localhost:9092/bus:19092/ /etc/worker.properties
ENTRYPOINT ["/opt/kafka/bin/connect-standalone.sh", "/etc/worker.properties"]
