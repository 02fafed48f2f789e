#!/bin/sh
bin/kafka-server-start.sh --daemon server.properties
bin/kafka-server-start.sh server.properties -daemon
bin/kafka-server-start.sh --override num.partitions=3 server.properties
bin/kafka-server-start.sh server.properties --override log.dirs=/srv/kafka num.partitions=3
