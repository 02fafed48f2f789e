FROM apache/kafka:4.0.0
COPY --chmod=755 delay.sh /
RUN sed -i 's/\r$//' /delay.sh
ENTRYPOINT ["/delay.sh"]
