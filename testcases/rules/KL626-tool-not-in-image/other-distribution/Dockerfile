FROM confluentinc/cp-kafka:7.9.1
USER root
RUN apt-get update && apt-get install -y netcat
USER appuser
