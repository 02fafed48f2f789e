#!/bin/sh
export KAFKA_OPTS="-Djava.security.krb5.conf=/etc/krb5.conf"
exec /opt/kafka/bin/kafka-server-start.sh server.properties
