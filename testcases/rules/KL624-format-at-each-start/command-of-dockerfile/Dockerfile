FROM apache/kafka:4.1.0
COPY server.properties /conf/server.properties
CMD /opt/kafka/bin/kafka-storage.sh format -t q7RtWm2xSYuJ9dKcPz4aLg -c /conf/server.properties \
    && /opt/kafka/bin/kafka-server-start.sh /conf/server.properties
