#!/bin/sh
bin/kafka-server-start.sh -daemon server.properties --override num.partitions=3 >kafka.log 2>&1
bin/kafka-server-start.sh server.properties "$1" num.partitions=3
bin/kafka-server-start.sh --version
