#!/bin/sh
/opt/kafka_2.13-3.9.1/bin/kafka-storage.sh format -g -t q1Sh-9_ISia_zwGINzRvyQ -c server.properties 
/opt/kafka_2.13-3.9.1/bin/kafka-server-start.sh -daemon server.properties
