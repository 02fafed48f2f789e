FROM apache/kafka:3.9.1
COPY --chown=appuser server.properties /opt/kafka/config/my.properties
COPY start.sh /
CMD ["/start.sh"]
