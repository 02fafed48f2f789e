FROM apache/kafka:4.1.1
COPY --chmod=755 start.sh /opt/scripts/start.sh
COPY --chmod=755 local/ /opt/scripts/
CMD ["/opt/scripts/start.sh"]
