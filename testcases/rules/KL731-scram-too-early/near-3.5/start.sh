#!/bin/sh
K=/opt/kafka_2.13-3.5.2
$K/bin/kafka-storage.sh format -t 5mVbN2sZTpWc8yRkq0LxGQ -c server.properties --add-scram 'SCRAM-SHA-512=[name=kafka,password=Curlew-31]'
$K/bin/kafka-server-start.sh server.properties
