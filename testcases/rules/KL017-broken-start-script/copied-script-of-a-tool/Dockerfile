FROM apache/kafka:4.1.0
COPY topics.sh /topics.sh
ENTRYPOINT ["/topics.sh"]
