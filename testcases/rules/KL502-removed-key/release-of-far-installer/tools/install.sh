#!/bin/sh
KAFKA_VERSION=4.1.0
tar xzf "/tmp/kafka_2.13-$KAFKA_VERSION.tgz" -C /opt/kafka --strip-components=1
/opt/kafka/bin/kafka-storage.sh format -t 4L6g3nShT-eMCtK--X86sw -c /etc/kafka/server.properties
