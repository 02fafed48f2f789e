FROM confluentinc/cp-kafka-connect:7.9.0
RUN confluent-hub install --no-prompt --component-dir /home/appuser/jdbc confluentinc/kafka-connect-jdbc:10.8.0
RUN mv /home/appuser/jdbc/* /usr/share/java/
