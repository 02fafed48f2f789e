FROM apache/kafka:4.1.0
COPY list-topics /usr/local/bin/list-topics
