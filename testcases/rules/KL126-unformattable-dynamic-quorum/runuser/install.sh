#!/bin/sh
runuser -u kafka -- /opt/kafka_2.13-4.0.0/bin/kafka-storage.sh format -t fFw5k2hYQPmSJVbRvWdXUA -c server.properties
