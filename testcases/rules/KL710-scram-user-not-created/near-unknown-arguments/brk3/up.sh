#!/bin/sh
MORE=$(cat /run/secrets/more)
/opt/kafka_2.13-3.9.1/bin/kafka-storage.sh format -g -t q1Sh-9_ISia_zwGINzRvyQ -c server.properties --add-scram "SCRAM-SHA-512=[name=admin,password=Zq7a]" "${MORE[@]}"
/opt/kafka_2.13-3.9.1/bin/kafka-server-start.sh -daemon server.properties
