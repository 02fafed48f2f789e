#!/bin/sh
bin/kafka-server-start.sh -daemon server.properties
bin/kafka-server-start.sh -daemon server.properties --override node.id=2 --override log.dirs=/data/two
