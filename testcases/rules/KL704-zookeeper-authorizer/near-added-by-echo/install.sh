#!/bin/bash
set -e
curl -fsSL https://archive.apache.org/dist/kafka/3.8.1/kafka_2.13-3.8.1.tgz | tar xz -C /opt
mv /opt/kafka_2.13-3.8.1 /opt/kafka
echo "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer" >> /opt/kafka/config/kraft/server.properties
echo "super.users=User:ANONYMOUS" >> /opt/kafka/config/kraft/server.properties
echo "log.dirs=/var/lib/kafka/data" >> /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qg -c /opt/kafka/config/kraft/server.properties
/opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/kraft/server.properties
