FROM apache/kafka:4.1.0
COPY --chmod=755 prepare.sh /prepare.sh
CMD ["/prepare.sh"]
