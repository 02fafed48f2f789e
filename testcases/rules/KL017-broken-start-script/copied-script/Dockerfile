FROM apache/kafka:4.1.0
COPY prepare.sh /prepare.sh
CMD ["/prepare.sh"]
