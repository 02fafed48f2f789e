FROM apache/kafka:4.1.0
SHELL ["/bin/bash", "-c"]
RUN cat <<<"shop" > /tmp/team
ENV KAFKA_NUM_PARTITIONS=three
