FROM apache/kafka:4.1.0
RUN mkdir /tmp/site
COPY number.sh /tmp/site/
CMD /tmp/site/number.sh && /etc/kafka/docker/run
