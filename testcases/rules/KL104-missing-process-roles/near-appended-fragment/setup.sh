#!/bin/sh
mkdir k; tar xf kafka_2.13-4.2.0.tgz -C k --strip-components 1
cat extra.properties >> k/config/server.properties
k/bin/kafka-storage.sh format -t q1Sh-9_ISia_zwGINzRvyQ -c k/config/server.properties --standalone
k/bin/kafka-server-start.sh k/config/server.properties
