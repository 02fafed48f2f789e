FROM apache/kafka:4.1.0
USER root
RUN if command -v yum; then yum install -y jq; else apk add jq; fi
USER appuser
