FROM confluentinc/cp-kafka:7.9.1
USER root
RUN yum install -y jq && yum clean all
USER appuser
