#!/bin/sh
echo "num.partitions=3\nnode.id=1" >> server.properties
/opt/kafka/bin/kafka-storage.sh format --ignore-formatted -t q7RtWm2xSYuJ9dKcPz4aLg -c server.properties
/opt/kafka/bin/kafka-server-start.sh server.properties
