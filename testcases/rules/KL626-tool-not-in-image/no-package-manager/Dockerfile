FROM confluentinc/cp-kafka:8.3.0
USER root
RUN microdnf install -y jq
USER appuser
