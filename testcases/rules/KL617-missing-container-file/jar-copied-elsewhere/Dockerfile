FROM apache/kafka:4.1.0
COPY trace.jar /opt/tools/
