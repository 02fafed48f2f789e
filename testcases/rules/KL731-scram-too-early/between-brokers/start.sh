#!/bin/sh
K=/opt/kafka_2.13-3.3.2
$K/bin/kafka-storage.sh format -t 5mVbN2sZTpWc8yRkq0LxGQ -c server.properties
$K/bin/kafka-server-start.sh server.properties
