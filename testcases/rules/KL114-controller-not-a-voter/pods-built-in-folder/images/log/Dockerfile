FROM apache/kafka:4.1.0
COPY --chmod=755 number.sh /number.sh
CMD ["/number.sh"]
