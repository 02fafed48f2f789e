FROM apache/kafka:4.1.0
COPY *.jar /opt/agents/
