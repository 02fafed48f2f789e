FROM apache/kafka:3.9.1
COPY server.properties start.sh /
CMD ["/start.sh"]
