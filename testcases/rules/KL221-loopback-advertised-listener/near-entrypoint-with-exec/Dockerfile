FROM apache/kafka:3.9.0
COPY entry.sh /entry.sh
ENTRYPOINT ["/entry.sh"]
CMD ["/opt/kafka/bin/kafka-server-start.sh","/opt/kafka/config/kraft/server.properties"]
