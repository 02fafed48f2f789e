FROM apache/kafka:4.1.0
COPY prepare.sh /prepare.sh
RUN /prepare.sh
